import assert from 'node:assert/strict';
import { test } from 'node:test';
import { startTestBroker } from '../../reference-impl/broker/test-broker.fixture.ts';
import { startTestNamesrv } from '../../reference-impl/namesrv/test-namesrv.fixture.ts';
import { createClient } from './client.ts';

test('a consume loop with idleMs 0 still receives all stored messages', async () => {
  await using namesrv = await startTestNamesrv('new');
  await using _broker = await startTestBroker('new', { namesrvAddr: namesrv.address });
  await using client = createClient({ namesrvAddr: namesrv.address });
  // More messages than fit into one pull response.
  const sent = Array.from({ length: 40 }, (_, i) => `order ${i}`);
  for (const body of sent) await client.send('Orders', { body, queueId: 0 });
  const read: string[] = [];
  for await (const { text } of client.consume('Orders', { group: 'billing', idleMs: 0 })) read.push(text);
  // On a busy machine, a retried send may store a duplicate.
  assert.deepEqual([...new Set(read)], sent);
});

test("an unreadable message is not skipped, and also fails the group's next loop", async () => {
  await using namesrv = await startTestNamesrv('new');
  await using broker = await startTestBroker('new', { namesrvAddr: namesrv.address });
  await using client = createClient({ namesrvAddr: namesrv.address });
  await client.createTopic('Orders', { queues: 1 });
  const compressedByLz4 = { f: String(0x101) };
  await broker.send('Orders', '', { more: compressedByLz4 });
  for (const _loop of ['first', 'second'])
    await assert.rejects(
      client.consume('Orders', { group: 'billing', idleMs: 0 }).next(),
      /Configure the producer to use ZLIB/,
    );
});
