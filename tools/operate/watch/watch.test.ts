import assert from 'node:assert/strict';
import { test } from 'node:test';
import { stripVTControlCharacters } from 'node:util';
import { RequestCode } from '../../../reference-impl/remoting/codes.ts';
import { until } from '../../base/waiting/until.ts';
import { fakeServer, clientFor, clusterInfo } from '../../model/cluster/fake-server.fixture.ts';
import {
  controllerAt,
  stoppedServerFields,
  healthySnapshot,
  namesrvWith,
  recordOf,
  replica,
} from '../../model/cluster/snapshot.fixture.ts';
import { type BrokerSnapshot, emptySnapshot, type Snapshot } from '../../model/cluster/snapshot.ts';
import type { ProbeAttempt } from './probe.ts';
import { eventJson, eventsBetween, type WatchEvent } from './events.ts';
import { OutageTracker } from './outages.ts';
import { probeResultLines } from './probe-result.ts';
import { wrapForScreen, renderSnapshot } from './render-snapshot.ts';
import { watchSummary, EventTally } from './summary.ts';
import { lineView as printed, screenView } from './view.ts';
import { watch } from './watch.ts';

const passed = { outcome: 'passed', lost: 0, isIncomplete: false } as const;

const masterAddress = '10.0.1.1:10911';
const slaveAddress = '10.0.1.2:10911';
const endingAt = (offset: number) => ({ logEnd: { offset, sinceMs: 0, atMs: 0 } });
const broker = (address: string, facts: Partial<BrokerSnapshot> = {}) =>
  replica(0, { address, sendsPerSecond: 812.4, ...endingAt(3_000_000), ...facts });

interface Group {
  readonly name?: string;
  readonly master?: string;
  readonly epoch?: number;
  /** Null: no controller reports on the group. */
  readonly inSync?: readonly string[] | null;
  readonly brokers?: readonly BrokerSnapshot[];
}

function snapshot(group: Group = {}, more: Partial<Snapshot> = {}): Snapshot {
  const {
    name = 'broker-a',
    master = masterAddress,
    epoch = 6,
    inSync = [masterAddress, slaveAddress],
    brokers = [broker(masterAddress), broker(slaveAddress)],
  } = group;
  const inSyncReplicas = (inSync ?? []).map((brokerAddress) => ({
    brokerName: name,
    brokerId: 1,
    brokerAddress,
    alive: true,
  }));
  const record = { ...recordOf(0).get('broker-a')!, masterAddress: master, masterEpoch: epoch, inSyncReplicas };
  return healthySnapshot({
    namesrvs: [namesrvWith([master])],
    controllers: [controllerAt(0)],
    brokers: brokers.map((each) => Object.assign({}, each, { brokerName: name })),
    records: inSync === null ? null : new Map([[name, record]]),
    ...more,
  });
}

const tallyOf = (events: readonly WatchEvent[]) => {
  const tally = new EventTally();
  tally.add(events);
  return tally;
};
const texts = (before: Snapshot, now: Snapshot) =>
  eventsBetween(before, now).map(({ about, text }) => `${about}: ${text}`);

test('the events of a failover are reported in causal order', () => {
  const brokers = [broker(masterAddress, stoppedServerFields), broker(slaveAddress)];
  assert.deepEqual(texts(snapshot(), snapshot({ master: slaveAddress, epoch: 7, inSync: [slaveAddress], brokers })), [
    `broker-a: ${masterAddress} is not running (connection refused)`,
    `broker-a: ${slaveAddress} is master, epoch 7; previously ${masterAddress}`,
    `broker-a: ${masterAddress} has left the SyncStateSet`,
  ]);
});

test('the initial state is reported as events, and an unchanged cluster produces none', () => {
  const first = ['controllers: 10.0.0.1:9878 is the leader', `broker-a: ${masterAddress} is master, epoch 6`];
  assert.deepEqual(texts(emptySnapshot, snapshot()), first);
  assert.deepEqual(
    texts(snapshot(), snapshot({ brokers: [broker(masterAddress, { sendsPerSecond: 3 }), broker(slaveAddress)] })),
    [],
  );
});

test('an epoch that is unknown while there is no controller leader is not reported as a change', () => {
  const alone = snapshot({ inSync: null }, { controllers: [controllerAt(1, { address: '10.0.0.1:9878' })] });
  assert.deepEqual(texts(snapshot(), alone), ['controllers: no leader']);
  assert.deepEqual(texts(alone, snapshot()), ['controllers: 10.0.0.1:9878 is the leader']);
});

test('a master that is re-elected is reported with its new epoch', () => {
  assert.deepEqual(texts(snapshot(), snapshot({ epoch: 7 })), [`broker-a: ${masterAddress} is master again, epoch 7`]);
  const [event] = eventsBetween(snapshot(), snapshot({ epoch: 7 }));
  assert.deepEqual(JSON.parse(eventJson(event!)), {
    time: '1970-01-01T00:00:00.000Z',
    event: 'master',
    about: 'broker-a',
    text: `${masterAddress} is master again, epoch 7`,
    master: masterAddress,
    epoch: 7,
    former: masterAddress,
  });
});

test('the screen shows the master, lagging slaves and unresponsive brokers within 80 columns', () => {
  const brokers = [
    broker(masterAddress),
    broker(slaveAddress, endingAt(0)),
    broker('10.0.1.3:10911', stoppedServerFields),
  ];
  const lines = renderSnapshot(snapshot({ brokers, inSync: [masterAddress] }), { columns: 80, rows: 24 });
  assert.match(lines[1]!, /^broker-a +10\.0\.1\.1:10911 +master, epoch 6 +812$/);
  assert.match(lines[2]!, /^ +10\.0\.1\.2:10911 +NOT IN SYNC +2\.9 MiB$/);
  assert.match(lines[3]!, /^ +10\.0\.1\.3:10911 +SILENT/);
  assert.ok(lines.every(({ length }) => length <= 80));
});

test('a long event wraps onto the next line', () => {
  const line = `14:02:11 broker-a: ${'word '.repeat(30)}end`;
  const lines = wrapForScreen(line, 80);
  assert.equal(wrapForScreen(`14:02:11 ${'x'.repeat(100)}`, 80).length, 2);
  assert.deepEqual(wrapForScreen('12:00:00', 4), ['12:00:00']);
  assert.ok(lines.length === 3 && lines.every(({ length }) => length <= 80));
  assert.equal(lines.map((part) => part.trim()).join(' '), line);
});

test('an outage lasts from the first failed attempt to the next successful one', () => {
  const outages = new OutageTracker();
  const tried = (beganMs: number, text: string | null): ProbeAttempt => {
    const failure = text === null ? null : ({ cause: 'no-master', text } as const);
    return { group: 'broker-a', what: 'sending', beganMs, endedMs: beganMs + 100, failure };
  };
  const heard = [tried(0, null), tried(1000, 'no master'), tried(2000, 'no master'), tried(3000, null)];
  assert.deepEqual(
    heard.map((attempt) => outages.add(attempt).map(({ text }) => text)),
    [[], ['sending has stopped: no master'], [], ['sending works again after 2.1 s']],
  );
  outages.add(tried(4000, 'no master'));
  const events = eventsBetween(snapshot(), snapshot({ master: slaveAddress, epoch: 7 }));
  assert.deepEqual(
    watchSummary(9000, snapshot({ master: slaveAddress, epoch: 7 }), tallyOf(events), outages.all(9000), passed),
    [
      'Watched for 9.0 s: 1 event.',
      `broker-a changed its master once: now ${slaveAddress}, epoch 7.`,
      'broker-a: sending stopped for 2.1 s.',
      'broker-a: sending has been stopped for 5.0 s.',
    ],
  );
  const [, ...each] = probeResultLines({ atMs: 9000, groups: [], ...outages.each(9000) });
  assert.match(each[0]!, /^ {2}\d\d:\d\d:01 broker-a: no sending for 2\.1 s \(no master\)$/);
  assert.match(each[1]!, /:04 broker-a: no sending for 5\.0 s so far/);
});

test('a group that returns read-only after a failure is reported as such, once', () => {
  const outages = new OutageTracker();
  const heard = (['error', 'not-writable', 'not-writable'] as const).flatMap((cause) =>
    outages.add({ group: 'broker-a', what: 'sending', beganMs: 0, endedMs: 0, failure: { cause, text: cause } }),
  );
  assert.deepEqual(
    heard.map(({ facts }) => facts.cause),
    ['error', 'not-writable'],
  );
  const lines = watchSummary(3000, snapshot(), new EventTally(), outages.all(3000), passed);
  assert.equal(lines.at(-1), 'broker-a: sending has been stopped for 3.0 s: no writable queue.');
});

test('a replica on which no controller reports is shown as "sync unknown", not as a plain slave', () => {
  const lines = renderSnapshot(snapshot({ inSync: null }), { columns: 80, rows: 24 });
  assert.match(lines[2]!, /sync unknown/);
});

/** Returns the lines that a terminal of this size shows, and the control sequences that it received. */
function shownOn(columns: number, rows: number, now: Snapshot) {
  let written = '';
  const write = (text: string) => (written = text) !== '';
  screenView({ columns, rows, write }).show(now, eventsBetween(emptySnapshot, now));
  const commands = new Set(written.match(/\p{Cc}(\[\d*\w)?/gu));
  const lines = stripVTControlCharacters(written).split('\n').slice(0, -1);
  return { lines, commands };
}
const many = Array.from({ length: 40 }, (_, i) => broker(`10.0.2.${i}:10911`));

test('a cluster too large for the screen still leaves room for events, NameServers and controllers', () => {
  const { lines } = shownOn(80, 24, snapshot({ brokers: [broker(masterAddress), ...many] }));
  assert.ok(lines.length < 24);
  assert.match(
    lines.join('\n'),
    /and \d\d more brokers\n\ncontrollers .*\nNameServers .*\n\n.* is the leader\n.* is master, epoch 6$/,
  );
});

test('long names are shortened so that the other columns stay visible', () => {
  const name = (number: number) => `broker-a-${number}.broker.rocketmq-production.svc.cluster.local:10911`;
  const brokers = [broker(name(0)), broker(name(1), stoppedServerFields)];
  const controllers = [7, 8, 9].map((number) =>
    controllerAt(0, { ...stoppedServerFields, address: name(number), metadata: null }),
  );
  const { lines } = shownOn(80, 24, snapshot({ master: name(0), brokers }, { controllers }));
  assert.ok(lines.every(({ length }) => length <= 80));
  assert.match(lines[1]!, /^broker-a  broker-a-0\..*…\S+:10911  master, epoch 6  +812$/);
  assert.match(lines[2]!, /SILENT/);
  assert.equal(lines.join().match(/SILENT/g)!.length, 4);
});

test('a terminal that reports no size is treated as 80 by 24', () => {
  assert.deepEqual(shownOn(0, 0, snapshot()), shownOn(80, 24, snapshot()));
});

test('control characters from servers are escaped in all output', () => {
  const name = 'broker\u001B[2J';
  const now = snapshot({
    name,
    brokers: [broker(masterAddress, { unreachable: { kind: 'no-route', detail: 'says\u001B[2J\nmuch' } })],
  });
  assert.deepEqual(shownOn(80, 24, now).commands, shownOn(80, 24, snapshot()).commands);
  const all: string[] = [];
  printed((line) => all.push(line), false).show(now, eventsBetween(emptySnapshot, now));
  all.push(
    ...watchSummary(1000, now, tallyOf(eventsBetween(snapshot({ name, master: slaveAddress }), now)), [], passed),
  );
  assert.match(all.join(''), /broker\\u001b\[2J/);
  assert.doesNotMatch(all.join(''), /\p{Cc}/u);
});

test('a thousand repeated failovers and outages are summarized in a few lines', () => {
  const tally = new EventTally();
  const outages = new OutageTracker();
  const now = snapshot({ master: slaveAddress, epoch: 7 });
  for (let i = 0; i < 1000; i++) {
    tally.add(eventsBetween(snapshot(), now));
    const attempt = { group: 'broker-a', what: 'sending', beganMs: i * 10_000, endedMs: i * 10_000 + i } as const;
    outages.add({ ...attempt, failure: { cause: 'no-master', text: 'no master' } });
    outages.add({ ...attempt, failure: null });
  }
  assert.deepEqual(watchSummary(9000, now, tally, outages.all(9000), passed), [
    'Watched for 9.0 s: 1000 events.',
    `broker-a changed its master 1000 times: now ${slaveAddress}, epoch 7.`,
    'broker-a: sending stopped 1000 times, for 499.5 s in total (longest: 1.0 s).',
  ]);
});

test('stopping watch does not wait for an unresponsive server', async (t) => {
  const { address, answers, reached } = await fakeServer(t);
  answers.set(RequestCode.GET_BROKER_CLUSTER_INFO, clusterInfo({}));
  const client = clientFor(t, { answerMs: 600_000 });
  const end = new AbortController();
  const show = () => answers.set(RequestCode.GET_BROKER_CLUSTER_INFO, null);
  const over = watch({
    client,
    access: { account: null, tls: null },
    namesrvAddrs: [address],
    probeTopic: null,
    say: () => undefined,
    viewOf: () => ({ show, end: () => undefined }),
    signal: end.signal,
  });
  const isAgain = (count: number) => count > 1;
  await until('it looks again', () => reached.length, isAgain, { deadlineMs: 60_000 });
  end.abort();
  // If `watch` had waited for the request to time out, the timeout would be an event.
  assert.match((await over).summary[0]!, /: nothing changed\.$/);
});

test('a master that restarts is not counted as a change of master', () => {
  const down = snapshot({ inSync: null }, { namesrvs: [namesrvWith([])] });
  const through = (last: Snapshot) =>
    tallyOf([...eventsBetween(snapshot(), down), ...eventsBetween(down, last)]).masters;
  assert.deepEqual([...through(snapshot())], []);
  assert.deepEqual([...through(snapshot({ master: slaveAddress }))], [['broker-a', 1]]);
});
