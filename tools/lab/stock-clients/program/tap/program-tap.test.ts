import assert from 'node:assert/strict';
import { test } from 'node:test';
import { deflateSync } from 'node:zlib';
import { encodeBatch } from '../../../../../reference-impl/message/batch.ts';
import { readGoldenClientFile } from '../../../../../reference-impl/message/message.fixture.ts';
import { SysFlag } from '../../../../../reference-impl/message/types.ts';
import { RequestCode, ResponseCode } from '../../../../../reference-impl/remoting/codes.ts';
import type { RemotingCommand } from '../../../../../reference-impl/remoting/types.ts';
import { fingerprintOf } from './message-keys.ts';
import { namesOf, withIdsOnly } from './message-names.ts';
import { ProgramTap } from './program-tap.ts';

const same = Buffer.from('same');

function connection() {
  const tap = new ProgramTap([1_000, 5_000]);
  const see = tap.watch('broker-a-0');
  const frame =
    (flag: number) =>
    (code: number, extFields: object, body: Uint8Array | null = null) =>
      see({ flag, opaque: 1, remark: null, code, extFields, body } as RemotingCommand);
  const [ask, answer] = [frame(0), frame(1)];
  const send = (fields: object, body: Uint8Array = same) =>
    ask(RequestCode.SEND_MESSAGE_V2, { a: 'PG', b: 'T', e: '2', f: '0', g: '1', h: '0', ...fields }, body);
  const keysAt = (properties: string, bornTimestamp: number, ...offsets: number[]) => {
    const fingerprint = { ...fingerprintOf({ properties, body: same }, bornTimestamp), originMsgId: undefined };
    const copies = offsets.map((queueOffset) => ({
      topic: 'T',
      queueId: 2,
      queueOffset,
      reconsumeTimes: 0,
      fingerprint,
    }));
    return tap.producers.keys.identified(copies).map(({ key }) => key);
  };
  return { tap, ask, answer, send, keysAt, sends: tap.producers.sends };
}

test('equal messages of a batch without UNIQ_KEY each get their own response and copy', () => {
  const { answer, send, sends, keysAt } = connection();
  send({ m: 'true' }, encodeBatch([0, 1].map(() => ({ flag: 0, body: same, properties: '' }))));
  assert.deepEqual(keysAt('', 1, 7, 8, 7), ['message-1', 'message-2', 'message-1']);
  answer(ResponseCode.FLUSH_SLAVE_TIMEOUT, { queueId: '2', queueOffset: '7', msgId: 'X,Y' });
  assert.deepEqual(
    sends.map(({ names, outcome, queueOffset, offsetMsgId }) => [names, outcome, queueOffset, offsetMsgId].join()),
    ['same,FLUSH_SLAVE_TIMEOUT,7,X', 'same,FLUSH_SLAVE_TIMEOUT,8,Y'],
  );
  assert.deepEqual(keysAt('', 1, 8), ['message-2']);
});

test('a retry is the same message, but a message object that is sent again after SEND_OK is a new one', () => {
  const { answer, send, sends, keysAt } = connection();
  const i = 'UNIQ_KEY\u0001U';
  for (const g of ['1', '2']) send({ i, g });
  answer(ResponseCode.SUCCESS, { queueId: '2', queueOffset: '0' });
  send({ i, g: '3' });
  assert.deepEqual(
    sends.map(({ key }) => key),
    ['U', 'U', 'U-1'],
  );
  assert.deepEqual(keysAt(i, 3, 0), ['U-1']);
});

test('delays and the decisions of a transaction are recorded, and traces are not', () => {
  const { ask, send, sends } = connection();
  for (const i of ['DELAY\u00010', 'DELAY\u00019', 'TIMER_DELAY_SEC\u00013', 'TRAN_MSG\u0001true\u0002UNIQ_KEY\u0001U'])
    send({ i, b: 'ORDER_REPLY_TOPIC' });
  send({ b: 'RMQ_SYS_TRACE_TOPIC' });
  for (const commitOrRollback of ['0', '8']) ask(RequestCode.END_TRANSACTION, { msgId: 'U', commitOrRollback });
  assert.deepEqual(
    sends.map(({ sentMs, dueMs = sentMs, decisions }) => decisions ?? dueMs - sentMs),
    [0, 5_000, 3_000, ['unknown', 'commit']],
  );
});

test('a pull from Apache RocketMQ gives the deliveries, the progress and the filter of its group', () => {
  const { hex } = readGoldenClientFile('pull-body.json').find(({ name }) => name.startsWith('captured'))!;
  const { tap, ask, answer, send } = connection();
  for (const tag of ['a', 'c']) send({ b: 'TopicA', i: `TAGS\u0001${tag}\u0002UNIQ_KEY\u0001${tag}` });
  ask(RequestCode.PULL_MESSAGE, {
    consumerGroup: 'G',
    topic: 'TopicA',
    queueId: '1',
    queueOffset: '0',
    subscription: 'a || b',
  });
  answer(ResponseCode.SUCCESS, { nextBeginOffset: '3' }, Buffer.from(hex, 'hex'));
  const { deliveries, progress, subscriptions } = tap.traffic();
  assert.deepEqual(
    deliveries.map(({ topic, queueId, queueOffset }) => `${topic} ${queueId}@${queueOffset}`),
    ['TopicA 1@0', 'TopicA 1@1', 'TopicA 1@2'],
  );
  assert.deepEqual(progress.get('G TopicA 1'), { position: 0, committed: null, passed: [[0, 3]] });
  assert.deepEqual(subscriptions[0]!.filtered, new Set(['c']));
  assert.deepEqual(tap.consumers.subscriptions.tagsOf('TopicA'), ['a', 'b']);
});

test('a frame that cannot be recorded is noted, and does not break the connection', () => {
  const { tap, send } = connection();
  send({ e: 'x' });
  assert.match(tap.failure!, /"e"/);
});

test('an id is found in a compressed JSON body, and the other values are not saved', () => {
  const body = deflateSync('{"card":"4111","order":{"id":1873456789012873217}}');
  assert.deepEqual(
    withIdsOnly(namesOf('', body, SysFlag.COMPRESSED), (text) => text === '1873456789012873217'),
    {
      names: [''],
      fields: { '.order.id': '1873456789012873217' },
    },
  );
});
