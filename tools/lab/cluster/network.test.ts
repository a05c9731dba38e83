import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createLink } from '../network/link.ts';
import { discardEvent } from '../run/timeline.ts';
import { Placement } from '../settings/placement.ts';
import { readProfile } from '../settings/profile.ts';
import { readTopology } from '../settings/topology.ts';
import { parseTargets } from '../targets/targets.ts';
import { Network } from './network.ts';
import { planCluster } from './plan.ts';

const topology = readTopology('sites/two-and-witness');
let lastPort = 10_000;
const next = async () => (lastPort += 10);
const plan = await planCluster({
  topology,
  targets: parseTargets('reference'),
  profile: readProfile('compressed'),
  config: {},
  configOf: {},
  folder: '/tmp/x',
  ports: { reserve: next, reserveBroker: next },
  noToxiproxy: null,
  mayEnter: false,
});
const linksOf = (planned: typeof plan.links | typeof plan.clientLinks) =>
  planned.map(({ from, to }) =>
    createLink({ from: from.name, to: to.name, proxies: [], unbreakable: null, note: discardEvent }),
  );
const network = new Network(plan, linksOf(plan.links), linksOf(plan.clientLinks));
const placement = new Placement(topology);
const site = (name: string) => ({
  site: name,
  servers: plan.servers.filter(({ process }) => placement.of(process).site === name),
});

test("a site's border has the links of its servers and clients to the outside, and none that stay inside", () => {
  const border = network.borderOf(site('east')).map(({ link }) => `${link.from} ${link.to}`);
  for (const crossing of [
    'broker-a-0 broker-a-1',
    'controller-2 controller-0',
    'clients-east namesrv-1',
    'clients-west broker-a-0',
  ])
    assert.ok(border.includes(crossing), crossing);
  for (const other of ['broker-a-0 namesrv-0', 'clients-east broker-a-0', 'broker-a-1 controller-2'])
    assert.ok(!border.includes(other), other);
});

test('the link between two sites spares a third one', () => {
  const ends = new Set(network.between(site('east'), site('west')).flatMap(({ from, to }) => [from, to]));
  assert.ok(ends.has('clients-west') && ends.has('controller-1'));
  assert.ok(!ends.has('controller-2') && !ends.has('clients-witness'));
});

test('the clients of each site reach a broker through their own proxy', () => {
  const [{ announced }] = plan.servers.at(-1)!.ports;
  const ports = ['east', 'west'].map((name) => network.addressBookOf(name).dial(announced).port);
  assert.equal(new Set([...ports, Number(announced.split(':')[1])]).size, 3);
});
