import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { RequestCode, ResponseCode } from '../../../reference-impl/remoting/codes.ts';
import type { ResponseInit } from '../../../reference-impl/remoting/types.ts';
import {
  fakeServer,
  clientFor,
  brokerAnswers,
  clusterInfo,
  leaderAnswers,
  response,
} from '../../model/cluster/fake-server.fixture.ts';
import { eventJson } from './events.ts';
import { renderSnapshot } from './render-snapshot.ts';
import { watch } from './watch.ts';

const denied = { code: ResponseCode.NO_PERMISSION, remark: 'no permission' };

/**
 * Returns the output of one poll of a fake server that acts as NameServer, controller and master, with one response
 * replaced.
 */
async function watched(t: TestContext, code: number, answer: ResponseInit) {
  const { address, answers } = await fakeServer(t);
  const usual = [
    ...brokerAnswers({ enableControllerMode: 'true', controllerAddr: address }),
    ...leaderAnswers({ 'broker-a': [address, 1] }),
  ];
  for (const [requestCode, usualAnswer] of usual) answers.set(requestCode, usualAnswer);
  answers.set(RequestCode.GET_BROKER_CLUSTER_INFO, clusterInfo({ 'broker-a': [address] }));
  answers.set(code, answer);
  const end = new AbortController();
  const shown = { screen: '', json: [] as Record<string, unknown>[] };
  const { summary } = await watch({
    client: clientFor(t),
    access: { account: null, tls: null },
    namesrvAddrs: [address],
    probeTopic: null,
    say: () => undefined,
    viewOf: () => ({
      show(now, events) {
        shown.screen = renderSnapshot(now, { columns: 200, rows: 24 }).join('\n');
        shown.json = events.map((event) => JSON.parse(eventJson(event)) as Record<string, unknown>);
        end.abort();
      },
      end: () => undefined,
    }),
    signal: end.signal,
  });
  return { ...shown, summary: summary.join('\n') };
}

test("watch fails to start if the NameServer's response has no list of brokers", async (t) => {
  const unsupported = { code: ResponseCode.REQUEST_CODE_NOT_SUPPORTED, remark: 'not supported\u001B[2J' };
  await assert.rejects(
    watched(t, RequestCode.GET_BROKER_CLUSTER_INFO, unsupported),
    /^SetupError: No NameServer lists its brokers: .*code 3: not supported\\u001b/,
  );
  await assert.rejects(
    watched(t, RequestCode.GET_BROKER_CLUSTER_INFO, response('<html>')),
    /^SetupError: No NameServer/,
  );
});

const requests = [
  [RequestCode.GET_BROKER_CONFIG, 'its settings'],
  [RequestCode.GET_BROKER_HA_STATUS, 'its replication'],
  [RequestCode.VIEW_BROKER_STATS_DATA, 'its send rate'],
  [RequestCode.CONTROLLER_GET_METADATA_INFO, 'its leader'],
  [RequestCode.CONTROLLER_GET_SYNC_STATE_DATA, 'its SyncStateSets'],
] as const;

for (const [code, what] of requests)
  test(`a rejected request for ${what} is shown on the screen, in the events and in the summary`, async (t) => {
    const { screen, json, summary } = await watched(t, code, denied);
    assert.match(screen, new RegExp(`^NOT CHECKED .*${what}`, 'm'));
    const event = json.find((line) => line.event === 'unchecked' && line.what === what);
    assert.match(String(event?.reason), /no permission/);
    assert.match(summary, new RegExp(`The check is incomplete\\.\n[^]*Not checked: .*${what}: .*no permission`));
  });

test('the send rate is zero only if the broker says that it has no counter yet', async (t) => {
  const withAnswer = (answer: ResponseInit) => watched(t, RequestCode.VIEW_BROKER_STATS_DATA, answer);
  const idle = await withAnswer({ code: 1, remark: 'The stats <BROKER_PUT_NUMS> <production> not exist' });
  assert.match(idle.screen, /master, epoch 1 +0\.0$/m);
  assert.doesNotMatch(idle.summary, /incomplete/);
  for (const answer of [denied, { code: 1, remark: 'AclException' }, response({ statsMinute: 'x' })])
    assert.match((await withAnswer(answer)).screen, /master, epoch 1 +\?$/m);
});

test('a malformed replication status and an invalid broker address are reported', async (t) => {
  const malformed = await watched(t, RequestCode.GET_BROKER_HA_STATUS, response({}));
  assert.match(malformed.summary, /its replication: .* without commit log offsets/);
  const invalid = await watched(t, RequestCode.GET_BROKER_CLUSTER_INFO, clusterInfo({ a: ['127.0.0.1:99999'] }));
  assert.match(invalid.summary, /not a valid address: 127\.0\.0\.1:99999/);
});
