import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { RequestCode } from '../../../../reference-impl/remoting/codes.ts';
import type { ResponseInit } from '../../../../reference-impl/remoting/types.ts';
import {
  type CannedResponses,
  fakeServer,
  clientFor,
  brokerAnswers,
  clusterInfo,
  leaderAnswers,
  response,
} from '../../../model/cluster/fake-server.fixture.ts';
import { Deployment } from '../../../model/deployment/deployment.ts';
import { diagnose, findingKeysOf, findingLocations } from '../diagnose.ts';
import { examineLiveCluster, secondPollDelayMs } from './examine.ts';
import {
  stoppedServerFields,
  healthySnapshot,
  namesrvWith,
  recordOf,
  replica,
} from '../../../model/cluster/snapshot.fixture.ts';

const remark = 'no permission\u001B[2J\n\tat Broker.java';

/** Examines one fake server that is both NameServer and broker. `others` overrides its default responses. */
async function examined(t: TestContext, name: string, others: CannedResponses) {
  const { address, answers } = await fakeServer(t, new Map([...brokerAnswers(), ...others]));
  answers.set(RequestCode.GET_BROKER_CLUSTER_INFO, clusterInfo({ [name]: [address] }));
  const say = () => undefined;
  return await examineLiveCluster({
    client: clientFor(t),
    namesrvAddrs: [address],
    say,
    pauseMs: 0,
    to: null,
    save: null,
  });
}

test('terminal control characters in server responses are escaped', async (t) => {
  const runtime = { code: 0, body: Buffer.from('{"table":{"commitLogDiskRatio":"0.99","timerCongestNum":"3"}}') };
  const answers = new Map<number, ResponseInit>([
    [RequestCode.GET_BROKER_RUNTIME_INFO, runtime],
    [RequestCode.GET_ALL_TOPIC_CONFIG, { code: 1, remark }],
  ]);
  const { read, findings } = await examined(t, 'broker\u001B[2J', answers);
  const wording = [...read.leftOut.map(({ why }) => why), ...findings.map(({ text }) => text)].join('');
  assert.match(wording, /its tables: .*no permission\\u001b\[2J/);
  assert.match(wording, /broker\\u001b\[2J has 3 timer messages pending/);
  assert.doesNotMatch(wording, /\p{Cc}/u);
  const refusing: CannedResponses = new Map([[RequestCode.GET_BROKER_CONFIG, { code: 1, remark }]]);
  await assert.rejects(examined(t, 'broker-a', refusing), ({ message }: Error) => !/\p{Cc}/u.test(message));
});

function newTopic(facts: Parameters<typeof replica>[1] = {}) {
  const tables = { ...replica(0).tables!, topics: new Set(['Orders']) };
  const brokers = [replica(0, { ...facts, tables, settled: tables }), replica(1, facts), replica(2, facts)];
  return healthySnapshot({ brokers, records: recordOf(0, 1, 2) });
}
const foundIn = (running: ReturnType<typeof healthySnapshot>) => diagnose(new Deployment([], [], [], [], running));

test('the second poll waits for slaves to sync their tables, which takes a minute with fixed roles since 5.0', () => {
  const fixed = { settings: new Map([['brokerRole', 'SLAVE']]) };
  const waits = [newTopic(), newTopic(fixed), newTopic({ ...fixed, release: '4.9.7' })].map((running) =>
    secondPollDelayMs(foundIn(running), running),
  );
  assert.ok(waits[0]! > 13_000 && waits[0]! < 20_000);
  assert.ok(waits[1]! > 63_000);
  assert.equal(waits[2], waits[0]);
});

test('the second poll of a newly started NameServer waits for brokers to register again', () => {
  const started = namesrvWith([], { address: '10.0.0.8:9876', groups: new Map() });
  const running = healthySnapshot({ namesrvs: [...healthySnapshot().namesrvs, started] });
  assert.ok(secondPollDelayMs(foundIn(running), running) > 30_000);
  const dead = healthySnapshot({ brokers: [replica(0), replica(1, stoppedServerFields)] });
  assert.ok(secondPollDelayMs(foundIn(dead), dead) < 10_000);
});

test('a finding is reported only for the servers that still have it in the second poll', () => {
  const running = newTopic();
  const lasting = new Set(foundIn(running).flatMap(findingKeysOf));
  const [master, first, second] = running.brokers;
  const places = (now: typeof running) => foundIn({ ...now, lasting }).flatMap(findingLocations);
  assert.equal(places(running).length, 2);
  const copied = { ...first!, tables: master!.tables };
  assert.deepEqual(places({ ...running, brokers: [master!, copied, second!] }), [{ path: second!.address, line: 1 }]);
});

test('a refusal of the leading controller, a malformed answer and a missing figure are listed as not checked', async (t) => {
  const { address, answers } = await fakeServer(t, leaderAnswers({}));
  answers.set(RequestCode.CONTROLLER_GET_SYNC_STATE_DATA, { code: 16, remark: 'no permission' });
  const reasonsWith = async (others: CannedResponses) =>
    (await examined(t, 'broker-a', others)).read.leftOut.map(({ why }) => why).join();
  const elected = brokerAnswers({ enableControllerMode: 'true', controllerAddr: address });
  assert.match(await reasonsWith(elected), /its SyncStateSets: .*no permission/);
  const runtime = (table: unknown): CannedResponses =>
    new Map([[RequestCode.GET_BROKER_RUNTIME_INFO, response({ table })]]);
  assert.match(await reasonsWith(runtime(7)), /its state: .* without a table/);
  assert.match(await reasonsWith(runtime({})), /its disk usage/);
  assert.match(await reasonsWith(new Map([[RequestCode.GET_BROKER_CONFIG, 'close']])), /it closes the connection/);
});
