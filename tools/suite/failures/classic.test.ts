import assert from 'node:assert/strict';
import { test } from 'node:test';
import { projectRoot } from '../../base/paths/project-root.ts';
import type { ClientOutage, Outage } from '../../lab/run/outage.ts';
import { readTopology, type TopologyGroup } from '../../lab/settings/topology.ts';
import { scenarioWith } from '../conformance/scenario.fixture.ts';
import { failureCases, topologyForGroupTest } from './cases.ts';
import { failureCasesFeature } from './feature.ts';
import { readInputCluster } from './input.ts';
import { buildFailureRow } from './rows.ts';
import { failureTableView } from './table.ts';
import { parseWithoutOption, wantedTraffic } from './traffic.ts';
import { renderMarkdown } from './view.ts';
import { resultText } from '../../base/text/result.ts';
import { tableResult } from '../report/outputs/console-failure-table.ts';

const { topology } = await readInputCluster(
  { path: `${projectRoot}/configs/samples/production-4.9`, sites: {}, hosts: [] },
  '4.9.7',
);
const cases = failureCases(topology);
const killed = cases.find(({ kind, hasMaster }) => kind === 'killed' && hasMaster)!;
const outage: Outage = {
  watchedMs: 50_000,
  wasOverloaded: false,
  clients: [{ site: null, isWriting: true, stoppedMs: 100 }],
  failedOver: false,
  acknowledgesEarly: false,
  stranded: 0,
  messages: { acknowledged: 900, lost: 0 },
};
const afterwards = { resumes: true, lost: 0, skipped: 0, repeated: 0 };
const pull: ClientOutage = { kind: 'pull', state: 'works', stoppedMs: 1_100, afterwards };

function viewOf(more: Partial<Outage>, kinds = more.stockClients!.map(({ kind }) => kind)) {
  const rows = [buildFailureRow(killed, scenarioWith('x'), { ...outage, ...more }, kinds)];
  return failureTableView({ cluster: 'conf', server: 'x', rows, notes: [] });
}

test('a fixed master is never moved, and runs beside the master of one other group', () => {
  assert.doesNotMatch(failureCasesFeature(cases), /controller|elects|knows only/);
  assert.equal(new Set(cases.filter(({ group }) => group === killed.group).flatMap(({ given }) => given)).size, 1);
  assert.partialDeepStrictEqual(topologyForGroupTest(topology, killed.group).brokers, [
    { group: killed.group, replicas: 2 },
    { replicas: 1, configs: [{ brokerRole: 'ASYNC_MASTER' }] },
  ]);
});

test('a neighbour that waits for slaves that it does not have keeps its settings', () => {
  const [tested, other] = topology.brokers;
  const waiting: TopologyGroup = { ...other!, configs: [{ brokerRole: 'SYNC_MASTER', inSyncReplicas: 3 }, {}] };
  const brokers = [tested!, waiting];
  assert.deepEqual(topologyForGroupTest({ ...topology, brokers }, killed.group).brokers, brokers);
});

test('a host of a DLedger group is lost with the leader and without it', () => {
  const hosts = failureCases(readTopology('nameservers/old', 'brokers/old-dledger')).filter(
    ({ area, failed }) => area !== null && failed.replicas > 0,
  );
  assert.deepEqual(
    hosts.map(({ hasMaster }) => hasMaster),
    [true, false],
  );
});

test('an asynchronous fixed master can lose messages only with its machine', () => {
  const lost = cases.find(({ kind, hasMaster }) => kind === 'lost' && hasMaster)!;
  const rows = [killed, lost].map((failure) =>
    buildFailureRow(failure, scenarioWith('x'), { ...outage, acknowledgesEarly: true }),
  );
  assert.deepEqual(
    rows.map(({ loss }) => loss),
    ['no', 'possible'],
  );
  assert.deepEqual(rows[0]!.remedies, []);
  assert.match(rows[1]!.remedies.join(), /Set brokerRole = SYNC_MASTER\. This advice comes from the source code\.$/);
});

test('the clients follow from the release, the Proxy and --without', () => {
  const clientsOf = (release: 'old' | 'new', ...without: string[]) =>
    wantedTraffic(
      { ...topology, proxy: { config: {} } },
      { ...topology.brokers[0]!, release },
      parseWithoutOption(without),
      null,
    ).clients.join(' ');
  assert.equal(clientsOf('old'), 'producer pull ordered');
  assert.equal(clientsOf('new', 'proxy'), 'producer pull ordered pop timer');
  assert.equal(clientsOf('new', 'pop, timer', 'ordered'), 'producer pull grpc-producer grpc-consumer proxied');
  assert.equal(clientsOf('new', 'stock-clients'), '');
  assert.throws(() => parseWithoutOption(['timers']), /Did you mean.*timer/);
});

test('each kind of client gets a cell, and one that stops is in the summary with its cause', () => {
  const view = viewOf({
    stockClients: [
      { ...pull, kind: 'producer' },
      { ...pull, stoppedMs: 27_000, afterwards: { ...afterwards, repeated: 4 } },
      { ...pull, kind: 'ordered', state: 'stopped' },
    ],
  });
  assert.match(resultText(tableResult(view, false)), /master killed +goes on +pauses 27 s, 4 twice +STOPS$/m);
  assert.match(renderMarkdown(view), /\| Stock clients \| Producer \| Pull \| Ordered \|/);
  assert.match(view.summary.join(), /clients stop or are impaired \(Ordered\)/);
  assert.match(view.remarks.join(), /^An ordered consumer locks/);
});

test('a client that was not measured, did not come back or skipped messages is never harmless', () => {
  assert.ok(viewOf({ stockClients: [pull] }).isHarmless);
  assert.ok(!viewOf({}, ['pull']).isHarmless);
  for (const end of [undefined, { ...afterwards, resumes: false }, { ...afterwards, skipped: 1 }])
    assert.ok(!viewOf({ stockClients: [{ ...pull, afterwards: end }] }).isHarmless);
  assert.equal(viewOf({ stockClients: [pull], wasOverloaded: true }).clients!.rows[0]![1], 'unknown');
});

test('the losses of the workload and of the stock producer count in the first table', () => {
  const view = viewOf({
    workload: [{ kind: 'timer', acknowledged: 90, lost: 3 }],
    stockClients: [{ ...pull, kind: 'producer', afterwards: { ...afterwards, lost: 2 } }],
  });
  assert.deepEqual([view.rows[0]![3], view.clients!.rows[0]![1]], ['YES: 5', 'goes on, LOSES 2']);
  assert.match(view.remarks.join(), /the workload had sent 3 timer/);
});

test('crossed pairs are run whole, and a host names what it has of each', () => {
  const brokers = [
    ['h1', 'h2'],
    ['h2', 'h1'],
  ].map((hosts, i) => Object.assign({}, topology.brokers[i]!, { hosts }));
  const crossed = { ...topology, brokers };
  assert.deepEqual(topologyForGroupTest(crossed, killed.group).brokers, brokers);
  assert.deepEqual(
    failureCases(crossed)
      .map(({ title }) => title)
      .slice(-2),
    ['host h1 lost (master, slave of broker-b)', 'host h2 lost (slave, master of broker-b)'],
  );
});

test('stopped consumers are explained by the settings of the slave and the NameServers', () => {
  const group = {
    ...topology.brokers[0]!,
    release: 'new',
    config: { enableSlaveActingMaster: true },
    configs: [{ slaveReadEnable: true }, {}],
  } as const;
  const kinds = ['pull', 'timer'] as const;
  const stockClients = kinds.map((kind) => Object.assign({}, pull, { kind, state: 'stopped' as const }));
  const { remedies } = buildFailureRow(
    failureCases({ ...topology, brokers: [group] })[0]!,
    scenarioWith('x'),
    { ...outage, stockClients },
    kinds,
  );
  assert.match(remedies.join(), /slaveReadEnable.*supportActingMaster/);
  assert.doesNotMatch(remedies.join(), /enableRemoteEscape/);
});

test('the table shows every loss that the judge has counted, also after the outage was recorded', () => {
  const messages = { acknowledged: 900, found: 897, lost: 0, allowed: 3, deleted: 0, unchecked: 0, allowances: [] };
  assert.partialDeepStrictEqual(buildFailureRow(killed, { ...scenarioWith('x'), messages }, outage), {
    loss: 'yes',
    lostMessages: 3,
  });
});
