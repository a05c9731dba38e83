import assert from 'node:assert/strict';
import { test } from 'node:test';
import { deflateSync } from 'node:zlib';
import { encodeBatch } from '../../../../../reference-impl/message/batch.ts';
import { readGoldenClientFile } from '../../../../../reference-impl/message/message.fixture.ts';
import { type StoredMessage, SysFlag } from '../../../../../reference-impl/message/types.ts';
import { RequestCode, ResponseCode } from '../../../../../reference-impl/remoting/codes.ts';
import type { RemotingCommand } from '../../../../../reference-impl/remoting/types.ts';
import { isCopyIntact } from '../../../judge/program/traffic.ts';
import { fingerprintOf, toUnidentifiedCopy } from './message-keys.ts';
import { extractIdCandidates, withIdsOnly } from './message-names.ts';
import { ProgramTap } from './program-tap.ts';

const same = Buffer.from('same');

function connection() {
  const tap = new ProgramTap([1_000, 5_000]);
  const see = tap.watch('broker-a-0');
  const frame =
    (flag: number) =>
    (code: number, extFields: object, body: Uint8Array | null = null) =>
      see({ flag, opaque: 1, remark: null, code, extFields, body } as RemotingCommand);
  const ask = frame(0);
  const answer = frame(1);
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
    withIdsOnly(extractIdCandidates('', body, SysFlag.COMPRESSED), (text) => text === '1873456789012873217'),
    {
      names: [''],
      fields: { '.order.id': '1873456789012873217' },
    },
  );
});

test('batch acknowledgements and accepted changes of the invisible time are recorded', () => {
  const { hex } = readGoldenClientFile('pull-body.json').find(({ name }) => name.startsWith('captured'))!;
  const { tap, ask, answer } = connection();
  const queue = { consumerGroup: 'G', topic: 'TopicA', queueId: '1' };
  ask(RequestCode.POP_MESSAGE, { ...queue, invisibleTime: '5000' });
  answer(ResponseCode.SUCCESS, {}, Buffer.from(hex, 'hex'));
  const acks = [{ c: 'G', t: 'TopicA', r: '0', q: 1, so: 0, b: Buffer.of(0b101).toString('base64') }];
  ask(RequestCode.BATCH_ACK_MESSAGE, {}, Buffer.from(JSON.stringify({ acks })));
  for (const code of [ResponseCode.SUCCESS, ResponseCode.SYSTEM_ERROR]) {
    ask(RequestCode.CHANGE_MESSAGE_INVISIBLETIME, { ...queue, offset: '1', invisibleTime: '9000' });
    answer(code, {});
  }
  assert.deepEqual(
    tap
      .traffic()
      .deliveries.map(
        (delivery) => delivery.isAcknowledged || delivery.invisible!.map(({ fromMs, untilMs }) => untilMs - fromMs),
      ),
    [true, [5000, 9000], true],
  );
});

test('a recall counts unless a broker refuses it', () => {
  const { ask, answer, send, sends } = connection();
  send({ i: 'UNIQ_KEY\u0001U' });
  const states = [ResponseCode.SYSTEM_ERROR, null, ResponseCode.SUCCESS, ResponseCode.SYSTEM_ERROR].map((code) => {
    ask(RequestCode.RECALL_MESSAGE, { recallHandle: Buffer.from('v1 T broker-a 1 U').toString('base64url') });
    if (code !== null) answer(code, {});
    return sends[0]!.recalledMs === undefined ? sends[0]!.isRecalled : 'confirmed';
  });
  assert.deepEqual(states, [false, true, 'confirmed', 'confirmed']);
});

test("a copy is intact only with its body, tag, keys and the program's properties", () => {
  const { send, sends } = connection();
  const messageProperties = ['TAGS\u0001a', 'KEYS\u0001k', 'colour\u0001red'];
  send({ i: [...messageProperties, 'WAIT\u0001true'].join('\u0002') });
  const isKept = (entries: readonly string[], body: Uint8Array = same) =>
    isCopyIntact(toUnidentifiedCopy({ properties: entries.join('\u0002'), body } as StoredMessage), sends[0]!);
  assert.ok(isKept([...messageProperties, 'added\u0001x']));
  assert.ok(!isKept(messageProperties, Buffer.from('other')));
  for (const [i, entry] of messageProperties.entries())
    assert.ok(!isKept(messageProperties.toSpliced(i, 1)) && !isKept(messageProperties.with(i, `${entry}x`)));
});
