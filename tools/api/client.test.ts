import assert from 'node:assert/strict';
import { test } from 'node:test';
import { deflateSync } from 'node:zlib';
import { encodeProperties } from '../../reference-impl/message/properties.ts';
import type { StoredMessage } from '../../reference-impl/message/types.ts';
import { createClient } from './client.ts';
import { toReceivedMessage } from './received-message.ts';

const host = { ip: Uint8Array.of(127, 0, 0, 1), port: 10911 };
const stored = { topic: 'Orders', queueId: 1, queueOffset: 2, physicalOffset: 3, storeTimestamp: 4, storeHost: host };

function record(body: Uint8Array, sysFlag: number, properties: Record<string, string> = {}): StoredMessage {
  return { ...stored, body, sysFlag, properties: encodeProperties(Object.entries(properties), 'new') } as StoredMessage;
}

test('a compressed body is decompressed, and an unsupported compression type is an error', () => {
  const body = Buffer.from('grüße');
  for (const sysFlag of [0x1, 0x301])
    assert.equal(toReceivedMessage(record(deflateSync(body), sysFlag), 'a').text, 'grüße');
  assert.equal(toReceivedMessage(record(body, 0), 'a').text, 'grüße');
  assert.throws(() => toReceivedMessage(record(body, 0x101), 'a'), /queue 1 of Orders.*ZLIB/);
});

test("msgId is the producer's unique key, or else the offset message id", () => {
  assert.equal(toReceivedMessage(record(Buffer.alloc(0), 0, { UNIQ_KEY: 'ID' }), 'a').msgId, 'ID');
  assert.equal(toReceivedMessage(record(Buffer.alloc(0), 0), 'a').msgId, '7F00000100002A9F0000000000000003');
});

test('a client rejects invalid arguments before it connects', async () => {
  assert.throws(() => createClient({ namesrvAddr: '' }), /namesrvAddr must be like "127.0.0.1:9876"/);
  assert.throws(() => createClient({ namesrvAddr: 'localhost' }), /"localhost" is not an address/);
  await using client = createClient({ namesrvAddr: '127.0.0.1:1' });
  assert.throws(() => client.consume('Orders', {} as never), /The group must be a name/);
  await assert.rejects(client.send('', 'x'), /The topic must be a name/);
  await assert.rejects(client.send('Orders', { order: 1 } as never), /must be a string or bytes/);
});

test('a send to an unreachable cluster times out and reports its last attempt', async () => {
  await using client = createClient({ namesrvAddr: '127.0.0.1:1', sendTimeoutMs: 1 });
  await assert.rejects(
    client.send('Orders', 'x'),
    /No master acknowledged the message to Orders within 0.001 s.*127.0.0.1:1/,
  );
});
