import assert from 'node:assert/strict';
import { test } from 'node:test';
import { hostHex, offsetMsgId } from '../../message/ids.ts';
import { FrameWriter } from '../../remoting/frame-writer.ts';
import { type ResponseInit, SerializeType } from '../../remoting/types.ts';
import { SendResponse, SendResponseTemplate } from './send-response.ts';
import type { PendingSend } from './pending-sends.ts';
import { ResponseCode } from '../../remoting/codes.ts';

const host = hostHex({ ip: Uint8Array.of(127, 0, 0, 1), port: 10911 });
const texts = new SendResponseTemplate(host, { TRACE_ON: 'true', MSG_REGION: 'Région "1"' });
const stored = {
  code: 0,
  queueId: 3,
  queueOffset: 12,
  physicalOffset: 4096,
  physicalOffsets: null,
  transactionId: '7F0000010DB318B4AAC200000000002A',
  recallHandle: null,
  batchUniqId: null,
} as unknown as PendingSend;

function frame(answer: SendResponse, isDirect: boolean): string {
  const writer = new FrameWriter();
  const common = { code: 0, language: 0, version: 479, opaque: 7, flag: 1, remark: null, body: null };
  const { jsonFields, extFields } = answer;
  if (isDirect) assert.notEqual(jsonFields, null);
  const command = { ...common, serializeType: SerializeType.JSON, extFields: isDirect ? null : extFields };
  writer.write(command, isDirect ? jsonFields : null);
  return String(writer.take()[0]);
}

test('the fast path writes the same bytes as serializing extFields', () => {
  const others: Partial<PendingSend>[] = [
    {},
    { physicalOffset: 2 ** 40 + 0xfedcba98, queueOffset: 2 ** 33 },
    { transactionId: null },
    { transactionId: '' },
    { transactionId: `"\\\u0001é${'long '.repeat(20_000)}` },
  ];
  for (const other of others) {
    const answer = new SendResponse(texts, { ...stored, ...other }, 0);
    assert.equal(frame(answer, true), frame(answer, false));
  }
});

test('a batch response lists every message id, and batches and timer messages skip the fast path', () => {
  const batch = new SendResponse(texts, { ...stored, physicalOffsets: [1, 2] }, 0);
  assert.equal(batch.extFields.msgId, `${offsetMsgId(host, 1)},${offsetMsgId(host, 2)}`);
  const timer = new SendResponse(texts, { ...stored, recallHandle: 'handle' }, 0);
  const inner = new SendResponse(texts, { ...stored, batchUniqId: 'id' }, 0);
  assert.deepEqual([timer.extFields.recallHandle, inner.extFields.batchUniqId], ['handle', 'id']);
  assert.deepEqual([batch.jsonFields, timer.jsonFields, inner.jsonFields], [null, null, null]);
});

test('a spread copy with other extFields does not inherit the fast path', () => {
  const answer: ResponseInit = new SendResponse(texts, stored, 10);
  const copy = { ...answer, extFields: { queueId: '9' } };
  assert.deepEqual(copy, { code: ResponseCode.FLUSH_DISK_TIMEOUT, extFields: { queueId: '9' } });
});
