import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fc } from '../base/fast-check.fixture.ts';
import { javaCrc32, dataViewOf } from '../base/bytes.ts';
import { formatHost } from './host.ts';
import { hostHex, offsetMsgId } from './ids.ts';
import { readGoldenClientFile } from './message.fixture.ts';
import {
  segmentEndResult,
  decodeRecord,
  decodeRecords,
  encodeRecord,
  incompleteRecordResult,
  isBodyIntact,
  magicV1,
  magicV2,
  invalidRecordSize,
  propertiesLengthPosition,
  recordSizeAt,
  recordSizeBound,
} from './record.ts';
import { SysFlag, type MessageToStore, type StoredMessage } from './types.ts';

function reencode(message: StoredMessage): Buffer {
  const topic = Buffer.from(message.topic);
  const bytes = Buffer.alloc(recordSizeBound(message, topic));
  const { magic, queueOffset, physicalOffset, storeTimestamp } = message;
  const size = encodeRecord(
    bytes,
    dataViewOf(bytes),
    0,
    message,
    topic,
    magic,
    queueOffset,
    physicalOffset,
    storeTimestamp,
  );
  return bytes.subarray(0, size);
}

for (const { name, version, decoded, hex } of readGoldenClientFile('pull-body.json')) {
  test(`${name}, ${version}: records round-trip to identical bytes`, () => {
    const bytes = Buffer.from(hex, 'hex');
    const records = decodeRecords(bytes);
    const expected = decoded as Record<string, unknown>[];
    assert.equal(records.length, expected.length);
    records.forEach((record, i) => {
      const wanted = expected[i]!;
      assert.equal(record.size, wanted.size ?? wanted.totalSize);
      assert.equal(record.physicalOffset, wanted.commitLogOffset ?? wanted.physicalOffset);
      assert.equal(record.queueOffset, wanted.queueOffset);
      assert.equal(record.sysFlag, wanted.sysFlag);
      assert.equal(record.properties, wanted.properties);
      assert.equal(record.body.toString(), wanted.body);
      if (wanted.offsetMsgId !== undefined) {
        assert.equal(offsetMsgId(hostHex(record.storeHost), record.physicalOffset), wanted.offsetMsgId);
      }
      if (wanted.storeHost !== undefined) assert.equal(formatHost(record.storeHost), wanted.storeHost);
    });
    const again = Buffer.concat(records.map(reencode));
    // Some golden records come from Apache's client-side encoder, which leaves bodyCRC at 0.
    let at = 0;
    for (const record of records) {
      if (record.bodyCrc === 0) again.writeInt32BE(0, at + 8);
      at += record.size;
    }
    assert.equal(again.toString('hex'), hex);
  });
}

const host = fc.record({
  ip: fc.oneof(fc.uint8Array({ minLength: 4, maxLength: 4 }), fc.uint8Array({ minLength: 16, maxLength: 16 })),
  port: fc.nat(65535),
});
const message: fc.Arbitrary<MessageToStore> = fc.record({
  topic: fc.string({ minLength: 1, maxLength: 40 }),
  queueId: fc.nat(1000),
  flag: fc.integer(),
  sysFlag: fc.constantFrom(0, 1, 4, 8, 12, 769),
  bornTimestamp: fc.nat(2 ** 31),
  bornHost: host,
  storeHost: host,
  reconsumeTimes: fc.nat(20),
  preparedTransactionOffset: fc.maxSafeNat(),
  body: fc.uint8Array({ maxLength: 200 }),
  properties: fc.string({ maxLength: 60, unit: 'grapheme' }),
});

test('any message round-trips through both record versions', async () => {
  await fc.assert(
    fc.property(message, fc.constantFrom(magicV1, magicV2), fc.maxSafeNat(), (given, magic, physicalOffset) => {
      const sent = { ...given, magic, queueOffset: 7, physicalOffset, storeTimestamp: 1795462015019 };
      if (Buffer.byteLength(sent.topic) > 127) return;
      const bytes = reencode({ ...sent, size: 0, bodyCrc: 0 });
      const view = dataViewOf(bytes);
      assert.equal(recordSizeAt(view, 0, bytes.length), bytes.length);
      assert.equal(
        bytes.readInt16BE(propertiesLengthPosition(view, 0, bytes.length)),
        Buffer.byteLength(given.properties),
      );
      assert.ok(isBodyIntact(bytes, view, 0));
      const read = decodeRecord(bytes);
      const v6 =
        (given.bornHost.ip.length === 16 ? SysFlag.BORN_HOST_V6 : 0) |
        (given.storeHost.ip.length === 16 ? SysFlag.STORE_HOST_V6 : 0);
      assert.deepEqual(
        { ...read, body: [...read.body], bornHost: formatHost(read.bornHost), storeHost: formatHost(read.storeHost) },
        {
          ...sent,
          size: bytes.length,
          bodyCrc: javaCrc32(given.body),
          sysFlag: given.sysFlag | v6,
          body: [...given.body],
          bornHost: formatHost(given.bornHost),
          storeHost: formatHost(given.storeHost),
        },
      );
    }),
  );
});

test('a response is decoded up to the first record whose fields extend beyond it', () => {
  const hex = readGoldenClientFile('pull-body.json').find((entry) => entry.name.startsWith('captured'))!.hex;
  const bytes = Buffer.from(hex, 'hex');
  const intact = bytes.subarray(0, bytes.readInt32BE(0));
  for (const bodyLength of [1 << 30, -(1 << 30)]) {
    const corrupt = Buffer.from(intact);
    corrupt.writeInt32BE(bodyLength, 84);
    assert.deepEqual(decodeRecords(Buffer.concat([intact, corrupt, intact])), [decodeRecord(intact)]);
  }
});

test('truncated and corrupt records are detected', () => {
  const hex = readGoldenClientFile('pull-body.json').find((entry) => entry.name.startsWith('captured'))!.hex;
  const bytes = Buffer.from(hex, 'hex');
  const size = bytes.readInt32BE(0);
  const record = bytes.subarray(0, size);
  assert.equal(recordSizeAt(dataViewOf(record), 0, size - 1), incompleteRecordResult);
  assert.equal(recordSizeAt(dataViewOf(Buffer.alloc(100)), 0, 100), invalidRecordSize);
  assert.equal(recordSizeAt(dataViewOf(Buffer.from('00000e40cbd43194', 'hex')), 0, 8), segmentEndResult);
  const bodyByte = 88;
  record[bodyByte]! ^= 1;
  assert.ok(!isBodyIntact(record, dataViewOf(record), 0));
  assert.notEqual(propertiesLengthPosition(dataViewOf(record), 0, size), -1);
  record[84]! ^= 1;
  assert.equal(propertiesLengthPosition(dataViewOf(record), 0, size), -1);
});
