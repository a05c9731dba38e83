import assert from 'node:assert/strict';
import { test } from 'node:test';
import { RequestCode } from '../remoting/codes.ts';
import { decodeSingleFrame, type GoldenEntry, readGolden } from '../remoting/golden.ts';
import type { RemotingClient, RequestInit } from '../remoting/types.ts';
import { createPopCalls, type PoppedMessage } from './pop-calls.ts';

// A recorded Apache push consumer in POP mode: four messages, one acknowledged and one with its invisible time
// extended.
const recorded = readGolden('pop/client-exchanges-5.3.3.json');
const popped = recorded.find(({ name }) => name === 'POP_MESSAGE');
const [acknowledged, revivedAndAcknowledged] = recorded.filter(({ name }) => name === 'ACK_MESSAGE');
const changed = recorded.find(({ name }) => name === 'CHANGE_MESSAGE_INVISIBLETIME');

/** A client that gets the recorded responses in order. `sent` collects its requests. */
function client(...answers: readonly (GoldenEntry | undefined)[]) {
  const sent: RequestInit[] = [];
  const invoke = (_address: string, request: RequestInit) => {
    const answer = answers[sent.length]!.responseHex!;
    sent.push(request);
    return Promise.resolve(decodeSingleFrame(Buffer.from(answer, 'hex')));
  };
  return { calls: createPopCalls({ invoke } as unknown as RemotingClient), sent };
}

/** The header fields that the Apache client sent, except `bname`. */
function fieldsOf({ hex }: GoldenEntry) {
  const { bname: _, ...fields } = decodeSingleFrame(Buffer.from(hex, 'hex')).extFields!;
  return fields;
}

const request = {
  brokerName: 'broker-a',
  consumerGroup: 'G_PopT',
  topic: 'PopT',
  maxMsgNums: 32,
  invisibleTime: 10_000,
  pollTime: 0,
};

function at(messages: readonly PoppedMessage[], queueId: number, queueOffset: number): PoppedMessage {
  return messages.find(({ message }) => message.queueId === queueId && message.queueOffset === queueOffset)!;
}

test('acknowledgements and invisible time changes match those of the Apache client', async () => {
  const { calls, sent } = client(popped, acknowledged, changed, acknowledged);
  const messages = await calls.pop('b', request);
  assert.deepEqual(
    messages.map(({ message }) => message.body.toString()),
    ['m0', 'm2', 'm1', 'm3'],
  );
  await calls.ack('b', 'G_PopT', at(messages, 0, 1));
  const next = await calls.changeInvisibleTime('b', 'G_PopT', at(messages, 0, 0), 10_000);
  assert.deepEqual(
    sent.map(({ code }) => code),
    [RequestCode.POP_MESSAGE, RequestCode.ACK_MESSAGE, RequestCode.CHANGE_MESSAGE_INVISIBLETIME],
  );
  assert.deepEqual(sent[1]!.extFields, fieldsOf(acknowledged!));
  assert.deepEqual(sent[2]!.extFields, fieldsOf(changed!));
  assert.equal(next.receiptHandle, '0 1797785101831 10000 0 0 broker-a 0 0');
});

test('a redelivered message is acknowledged in its retry topic', async () => {
  const { calls, sent } = client(popped, revivedAndAcknowledged);
  const [message] = await calls.pop('b', request);
  const receiptHandle = fieldsOf(revivedAndAcknowledged!).extraInfo!;
  await calls.ack('b', 'G_PopT', { ...message!, receiptHandle });
  assert.deepEqual(sent[1]!.extFields, fieldsOf(revivedAndAcknowledged!));
});
