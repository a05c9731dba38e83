import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ManualClock } from '../../base/manual-clock.fixture.ts';
import { RequestCode, ResponseCode } from '../../remoting/codes.ts';
import { type TestBroker, startTestBroker } from '../test-broker.fixture.ts';

/** Starts a broker with ten messages in `T`, and returns helpers for pulls of the broadcasting group `G`. */
async function broadcastLab(enableBroadcastOffsetStore = true) {
  const clock = new ManualClock(Date.now());
  const lab = await startTestBroker('new', { enableBroadcastOffsetStore }, undefined, undefined, clock);
  for (let i = 0; i < 10; i++) await lab.send('T');
  /** Returns the offset if the pull succeeds, or `to <offset>` if it is redirected. */
  const pull = async (offset: number, more = {}) => {
    const { code, extFields } = await lab.pull('T', 0, offset, { consumerGroup: 'G', maxMsgNums: '1', ...more });
    return code === ResponseCode.PULL_OFFSET_MOVED
      ? `to ${extFields!.nextBeginOffset}`
      : code === 0
        ? offset
        : `code ${code}`;
  };
  const byProxy = (clientId: string) => ({ requestSource: '1', proxyFrowardClientId: clientId });
  return { clock, lab, pull, byProxy };
}

async function beat(lab: TestBroker, clientID: string): Promise<void> {
  const subscription = { topic: 'T', subString: '*', expressionType: 'TAG', subVersion: 1, tagsSet: [], codeSet: [] };
  const group = { groupName: 'G', consumeType: 'CONSUME_PASSIVELY', messageModel: 'BROADCASTING' };
  const consumerDataSet = [{ ...group, subscriptionDataSet: [subscription] }];
  assert.equal((await lab.ask(RequestCode.HEART_BEAT, {}, JSON.stringify({ clientID, consumerDataSet }))).code, 0);
}

test('a broadcasting consumer keeps its position when it switches between Proxy and direct connection', async () => {
  const { lab, pull, byProxy } = await broadcastLab();
  await using _ = lab;
  await beat(lab, 'a');
  assert.deepEqual([await pull(3), await pull(4)], [3, 4]);
  assert.equal(await pull(-1, byProxy('a')), 'to 4');
  assert.deepEqual([await pull(4, byProxy('a')), await pull(6, byProxy('a'))], [4, 6]);
  assert.equal(await pull(4), 'to 6', 'its own offsets are old');
  assert.equal(await pull(6), 6);
});

test("a new broadcasting consumer behind a Proxy starts at the offset of its group's slowest member", async () => {
  const { clock, lab, pull, byProxy } = await broadcastLab();
  await using _ = lab;
  assert.equal(await pull(-1, byProxy('a')), 'to 0', 'the topic is young');
  assert.equal(await pull(7, byProxy('a')), 7);
  assert.equal(await pull(5, byProxy('b')), 5);
  clock.advance(5000);
  assert.equal(await pull(-1, byProxy('c')), 'to 5');
  await lab.ask(RequestCode.UPDATE_BROKER_CONFIG, null, 'accessMessageInMemoryMaxRatio=0');
  assert.equal(await pull(-1, { ...byProxy('a'), consumerGroup: 'Other' }), 'to 10', 'old messages are passed over');
  await lab.ask(RequestCode.UPDATE_BROKER_CONFIG, null, 'broadcastOffsetExpireSecond=10');
  clock.advance(11_000);
  assert.equal(await pull(-1, byProxy('a')), 'to 5', 'after its time a consumer is a new one');
});

test('without enableBroadcastOffsetStore, broadcast positions are not remembered', async () => {
  const { lab, pull, byProxy } = await broadcastLab(false);
  await using _ = lab;
  await beat(lab, 'a');
  assert.equal(await pull(3), 3);
  assert.equal(await pull(-1, byProxy('a')), 'to 0');
  await lab.ask(RequestCode.UPDATE_BROKER_CONFIG, null, 'enableBroadcastOffsetStore=true');
  assert.equal(await pull(4), 4);
  assert.equal(await pull(-1, byProxy('a')), 'to 4');
});
