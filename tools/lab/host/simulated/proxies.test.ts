// Checks the rules that each fault of a link becomes. `simulator.apache.test.ts` runs the engine that applies them.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Inconclusive, Unsupported } from '../../../base/errors.ts';
import { createLink, type Link } from '../../network/link.ts';
import type { SimulatorCommand, LinkEffect, LinkRule } from './protocol.ts';
import { SimulatedProxies } from './proxies.ts';
import type { Simulation } from './simulation.ts';

const ports = { metadata: 10911, replication: 10912 };
const outward = (port: number) => ({ from: 'slave', port });
const back = (port: number) => ({ to: 'slave', port });
const bothWays = (port: number, effect: LinkEffect) =>
  [outward(port), back(port)].map((rule) => Object.assign(rule, effect));
const everywhere = (effect: LinkEffect) => Object.values(ports).flatMap((port) => bothWays(port, effect));

function slaveToMaster() {
  const commands: SimulatorCommand[] = [];
  const simulation = { tell: (command: SimulatorCommand) => void commands.push(command) } as Simulation;
  const network = new SimulatedProxies(simulation, 1000);
  const proxies = (['metadata', 'replication'] as const).map((kind) => ({
    kind,
    question: null,
    proxy: network.create({
      from: 'slave',
      listen: `127.0.0.1:${ports[kind] + 100}`,
      upstream: `127.0.0.1:${ports[kind]}`,
    }),
  }));
  const noted: unknown[] = [];
  const note = (event: object) => void noted.push('what' in event && event.what);
  return {
    link: createLink({ from: 'slave', to: 'master', proxies, unbreakable: null, note }),
    network,
    metadata: proxies[0]!.proxy,
    noted,
    cuts: () => commands.filter((command) => command.do === 'cut'),
    rules: () => {
      const latest = new Map(commands.filter((command) => command.do === 'rule').map(({ name, rule }) => [name, rule]));
      return new Set([...latest.values()].filter((rule) => rule !== null));
    },
  };
}

const faults: readonly (readonly [
  title: string,
  inject: (link: Link) => Promise<void>,
  rules: LinkRule[],
  cuts: number,
])[] = [
  [
    'a black hole drops bytes and holds closes',
    (link) => link.blackhole(),
    [...everywhere({ dropsData: true }), ...everywhere({ holdsClose: true })],
    4,
  ],
  ['a freeze holds bytes', (link) => link.freeze(), everywhere({ holdsData: true }), 0],
  [
    'a one-way freeze holds only the responses',
    (link) => link.freeze(['downstream']),
    everywhere({ holdsData: true }).filter((rule) => 'to' in rule),
    0,
  ],
  [
    'a stall holds only its kind of connection',
    (link) => link.stall('replication'),
    bothWays(ports.replication, { holdsData: true }),
    0,
  ],
  [
    'a slow link delays bytes between its two bounds',
    (link) => link.slow(100, 300),
    everywhere({ delayMs: 100, jitterMs: 200 }),
    0,
  ],
  [
    'a half-open connection hides its close from one end',
    (link) => link.halfOpen('replication', 'from'),
    [{ ...outward(ports.replication), holdsClose: true }],
    1,
  ],
  [
    'a sliced link carries small pieces',
    (link) => link.slice(),
    Object.values(ports).flatMap((port) => [
      { ...outward(port), pieceBytesMax: 7, bytesPerSecond: 1000 },
      { ...back(port), pieceBytesMax: 30, bytesPerSecond: 1000 },
    ]),
    0,
  ],
];

for (const [title, inject, expected, cutCount] of faults)
  test(`${title}, until the link heals`, async () => {
    const { link, rules, cuts } = slaveToMaster();
    await inject(link);
    assert.deepEqual(rules(), new Set(expected));
    await link.heal();
    assert.deepEqual([link.fault, rules().size, cuts().length], ['none', 0, cutCount]);
  });

test('a path with overlapping faults has healed only when its last layer has', async () => {
  const { link, rules, noted } = slaveToMaster();
  await link.layer('first').freeze();
  await link.layer('second').freeze();
  await link.layer('first').heal();
  assert.deepEqual([rules(), noted], [new Set(everywhere({ holdsData: true })), ['frozen', 'frozen']]);
  await link.layer('second').heal();
  assert.deepEqual([rules().size, noted.at(-1)], [0, 'healed']);
});

test('a second fault, and a fault that is not simulated, are refused', async () => {
  const { link, metadata } = slaveToMaster();
  await link.freeze();
  await assert.rejects(link.blackhole(), Inconclusive);
  await assert.rejects(slaveToMaster().link.delayOneConnection(1), Unsupported);
  await assert.rejects(metadata.addToxic('limit', 'limit_data', 'upstream', { bytes: 5 }), /not simulated/);
});

test('a bandwidth in kilobytes per second becomes a rule that forwards a tenth of it at a time', async () => {
  const { metadata, rules } = slaveToMaster();
  await metadata.addToxic('limit', 'bandwidth', 'upstream', { rate: 5 });
  assert.deepEqual([...rules()], [{ ...outward(ports.metadata), bytesPerSecond: 5000, pieceBytesMax: 500 }]);
});

test('a disabled proxy closes and refuses connections, and its removal spares the rules of other proxies', async () => {
  const { link, metadata, rules, cuts } = slaveToMaster();
  await metadata.setEnabled(false);
  assert.deepEqual(rules(), new Set([{ ...outward(ports.metadata), refuses: true }]));
  assert.deepEqual(cuts(), [{ ...outward(ports.metadata), do: 'cut' }]);
  await link.freeze();
  await metadata.remove();
  assert.deepEqual(rules(), new Set(bothWays(ports.replication, { holdsData: true })));
});

test("the lab's connection to a proxy takes that proxy's route, and any other goes directly", () => {
  const { network } = slaveToMaster();
  assert.deepEqual(network.routeOf(ports.metadata + 100), outward(ports.metadata));
  assert.deepEqual(network.routeOf(ports.metadata), { from: 'lab', port: ports.metadata });
});
