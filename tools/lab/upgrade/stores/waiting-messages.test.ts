import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from '../../machine/folders.ts';
import { waitingMessagesIn, type WaitingMessageKind } from './waiting-messages.ts';

const golden = new URL('../../../../golden/', import.meta.url);

/**
 * The pending messages of `expected.json`, excluding those that an op record settles and those that were delivered or
 * recalled.
 */
const waiting: Readonly<Record<string, Readonly<Partial<Record<WaitingMessageKind, number>>>>> = {
  'pending/old-4.9.7': { transaction: 5 },
  'pending/new-5.3.3': { transaction: 5, timer: 6 },
  'pending/new-5.3.3-running': { transaction: 6, timer: 6 },
  'store/old-4.9.7': { transaction: 1 },
  'store/old-4.9.7-dledger': { transaction: 1 },
};

for (const [archive, counts] of Object.entries(waiting)) {
  test(`${archive}: pending messages are found in the store's files`, async () => {
    await using folder = await temporaryFolder();
    execFileSync('tar', ['-xzf', new URL(`${archive}.tar.gz`, golden).pathname, '-C', folder.path]);
    const root = path.join(folder.path, 'store');
    const { messages, isAll } = waitingMessagesIn(root);
    const found = Map.groupBy(messages, ({ kind }) => kind);
    assert.deepEqual(Object.fromEntries([...found].map(([kind, { length }]) => [kind, length])), counts);
    assert.ok(isAll && messages.every(({ key, topics }) => key.length >= 32 && !topics[0]!.startsWith('RMQ_SYS')));
    rmSync(path.join(root, 'consumequeue'), { recursive: true });
    assert.deepEqual(waitingMessagesIn(root).messages, [], 'without queues there is nothing to find');
  });
}
