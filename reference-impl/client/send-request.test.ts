import assert from 'node:assert/strict';
import { test } from 'node:test';
import { decodeBatch } from '../message/batch.ts';
import { decodeProperties, PropertyName } from '../message/properties.ts';
import { RequestCode } from '../remoting/codes.ts';
import { decodeSingleFrame, readGolden } from '../remoting/golden.ts';
import type { RemotingCommand } from '../remoting/types.ts';
import { outcomeOfResponse } from './send-outcome.ts';
import { type MessageInit, buildSendBatchRequest, buildSendRequest } from './send-request.ts';

// Compares against requests and responses recorded from Apache's producers, in golden/client/exchanges-*.json.
const recordings = [
  ['4.9.7', 'old'],
  ['5.3.3', 'new'],
] as const;

/**
 * Properties that the producer sets itself. Delayed and transactional sends have more, which are passed as user
 * properties.
 */
const generatedNames: ReadonlySet<string> = new Set([
  PropertyName.KEYS,
  PropertyName.TAGS,
  PropertyName.WAIT,
  PropertyName.UNIQ_KEY,
]);

function exchanges(version: string, code: number): { request: RemotingCommand; answer: RemotingCommand }[] {
  return readGolden(`client/exchanges-${version}.json`)
    .filter(({ name, responseHex }) => name.startsWith(`${code} `) && responseHex !== undefined)
    .map(({ hex, responseHex }) => ({
      request: decodeSingleFrame(Buffer.from(hex, 'hex')),
      answer: decodeSingleFrame(Buffer.from(responseHex!, 'hex')),
    }));
}

function queueOf(request: RemotingCommand) {
  const { b, e, n } = request.extFields!;
  return { topic: b!, queueId: Number(e), brokerName: n! };
}

/** Rebuilds the `MessageInit` that would produce a recorded request. */
function messageOf(body: Uint8Array, flag: number, text: string): MessageInit {
  const properties = decodeProperties(text);
  return {
    body,
    flag,
    keys: properties.get(PropertyName.KEYS),
    tags: properties.get(PropertyName.TAGS),
    waitStoreMsgOK: properties.get(PropertyName.WAIT) !== 'false',
    properties: Object.fromEntries([...properties].filter(([name]) => !generatedNames.has(name))),
  };
}

for (const [version, release] of recordings) {
  const contextOf = (request: RemotingCommand, uniqKeys: (string | undefined)[]) => ({
    release,
    producerGroup: request.extFields!.a!,
    bornTimestamp: Number(request.extFields!.g),
    uniqKey: () => uniqKeys.shift() ?? '',
  });

  test(`a send request matches the one from Apache's ${version} producer`, () => {
    const sends = exchanges(version, RequestCode.SEND_MESSAGE_V2);
    const plain = sends.filter(({ request }) => request.extFields!.f === '0');
    assert.ok(plain.length > 2);
    for (const { request } of plain) {
      const { h, i } = request.extFields!;
      const uniqKey = decodeProperties(i!).get(PropertyName.UNIQ_KEY);
      const message = messageOf(request.body!, Number(h), i!);
      const built = buildSendRequest(queueOf(request), message, contextOf(request, [uniqKey]));
      assert.equal(built.code, request.code);
      assert.deepEqual(decodeProperties(built.extFields!.i!), decodeProperties(i!));
      assert.equal(built.extFields!.i!.endsWith('\u0002'), i!.endsWith('\u0002'));
      assert.deepEqual({ ...built.extFields, i: '' }, { ...request.extFields, i: '' });
      assert.deepEqual(built.body, request.body);
    }
  });

  test(`a batch request matches the one from Apache's ${version} producer`, () => {
    const [{ request } = assert.fail()] = exchanges(version, RequestCode.SEND_BATCH_MESSAGE);
    const items = decodeBatch(request.body!);
    const uniqKeyOf = (text: string) => decodeProperties(text).get(PropertyName.UNIQ_KEY);
    const messages = items.map(({ body, flag, properties }) => messageOf(body, flag, properties));
    const uniqKeys = [...items.map(({ properties }) => uniqKeyOf(properties)), uniqKeyOf(request.extFields!.i!)];
    const built = buildSendBatchRequest(queueOf(request), messages, contextOf(request, uniqKeys));
    assert.deepEqual({ ...built.extFields, i: '' }, { ...request.extFields, i: '' });
    assert.deepEqual(decodeProperties(built.extFields!.i!), decodeProperties(request.extFields!.i!));
    const facts = (bytes: Uint8Array) =>
      decodeBatch(Buffer.from(bytes)).map(({ body, flag, properties }) => [
        body.toString(),
        flag,
        decodeProperties(properties),
      ]);
    assert.deepEqual(facts(built.body!), facts(request.body!));
    assert.equal(built.body!.length, request.body!.length);
  });

  test(`send responses from a ${version} broker become outcomes with queue id, offset and message id`, () => {
    const kinds = exchanges(version, RequestCode.SEND_MESSAGE_V2).map(({ answer }) => {
      const outcome = outcomeOfResponse({ brokerName: 'broker-a', address: 'a:1', queueId: 99 }, answer, 1);
      if (outcome.kind === 'refused') return `refused ${outcome.code}`;
      assert.equal(outcome.queueId, Number(answer.extFields!.queueId));
      assert.equal(outcome.queueOffset, Number(answer.extFields!.queueOffset));
      assert.equal(outcome.offsetMsgId, answer.extFields!.msgId);
      return outcome.kind;
    });
    const badQueue = release === 'old' ? 'refused 1' : 'refused 29';
    assert.deepEqual(new Set(kinds), new Set(['SEND_OK', badQueue]));
  });
}
