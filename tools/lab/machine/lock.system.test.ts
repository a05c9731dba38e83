import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { test } from 'node:test';
import { execa } from 'execa';
import { lockFolder } from '../../../reference-impl/base/folder-lock.ts';
import { temporaryFolder } from './folders.ts';
import { withLock } from './lock.ts';

test('withLock admits one holder at a time, and releases the lock after an error', async () => {
  await using folder = await temporaryFolder();
  let holders = 0;
  const work = async (fails: boolean) => {
    assert.equal(++holders, 1);
    await delay(20);
    holders--;
    if (fails) throw new Error('failed');
  };
  const results = await Promise.allSettled(
    [true, false, false].map((fails) => withLock(folder.path, () => work(fails))),
  );
  assert.equal(results.filter(({ status }) => status === 'rejected').length, 1);
});

test('a stale lock file does not block, even if its pid belongs to a live process', async () => {
  await using folder = await temporaryFolder();
  for (const left of ['', '1', '999999999']) {
    writeFileSync(path.join(folder.path, 'lock'), left);
    assert.equal(await withLock(folder.path, async () => 'done'), 'done');
  }
});

test('killing the holder releases the lock to a waiting process', async () => {
  await using folder = await temporaryFolder();
  const lock = JSON.stringify(new URL('lock.ts', import.meta.url).href);
  const holding = `const { withLock } = await import(${lock});
    await withLock(${JSON.stringify(folder.path)}, async () => {
      console.log('held');
      await new Promise((resolve) => setTimeout(resolve, 60_000));
    });`;
  const holder = execa(process.execPath, ['--input-type=module', '-e', holding], { reject: false });
  await new Promise((resolve) => holder.stdout.once('data', resolve));
  await assert.rejects(lockFolder(folder.path), { code: 'STORE_LOCKED' });
  const next = withLock(folder.path, async () => 'done');
  holder.kill('SIGKILL');
  assert.equal(await next, 'done');
  await holder;
});
