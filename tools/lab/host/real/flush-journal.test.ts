import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from '../../machine/folders.ts';
import { discardUnflushed, flushJournalPath } from './flush-journal.ts';

test('a power loss keeps what was flushed last, and the size of each file', async () => {
  await using folder = await temporaryFolder();
  const [log, index, deleted] = ['0'.repeat(20), '20261226120000000', '1'.repeat(20)].map((name) =>
    path.join(folder.path, name),
  );
  for (const file of [log!, index!]) writeFileSync(file, 'abcdef');
  // The kill cut off the last line.
  writeFileSync(
    flushJournalPath(folder.path),
    `${[log, index, deleted].map((file) => `dirty 1 0 ${file}\n`).join('')}0 ${log}\n5 ${log}\n2 ${log}\n0 ${index}\n0 ${deleted}\n6 ${log}`,
  );
  discardUnflushed(folder.path, 2);
  assert.equal(readFileSync(log!, 'latin1'), 'ab\0\0\0\0');
  assert.equal(readFileSync(index!, 'latin1'), 'abcdef');
});

test('a power loss keeps the durable bytes after a truncation point, and undoes unflushed writes over them', async () => {
  await using folder = await temporaryFolder();
  const log = path.join(folder.path, '0'.repeat(20));
  writeFileSync(`${log}.truncated`, 'abcde');
  const after = (journal: string) => {
    writeFileSync(log, 'abXYefg');
    writeFileSync(flushJournalPath(folder.path), journal);
    discardUnflushed(folder.path, 2);
    return readFileSync(log, 'latin1');
  };
  const cut = `created ${log}\ndirty 1 0 ${log}\n5 ${log}\ntruncated ${log}\n2 ${log}\n`;
  assert.equal(after(`${cut}3 ${log}\n`), 'abXde\0\0');
  assert.equal(after(`${cut}0 ${log}\ncreated ${log}\n3 ${log}\n`), 'abX\0\0\0\0');
});

for (const [what, lines, stoppedMs, expected] of [
  ['loses unflushed appends of the last 30 s', ['1', 'dirty 1000 1', 'dirty 9000 3'], 30_000, 'a\0\0\0'],
  ['keeps older appends', ['1', 'dirty 1000 1', 'dirty 9000 3'], 32_000, 'abc\0'],
  ['keeps all of a quiet file', ['1', 'dirty 1000 1', 'dirty 9000 3'], 40_000, 'abcd'],
  ['keeps the flushed entries that a queue has truncated', ['3', '0', '1', 'dirty 1000 1'], 2_000, 'abc\0'],
] as const)
  test(`a power loss ${what}`, async () => {
    await using folder = await temporaryFolder();
    const queue = path.join(folder.path, '0'.repeat(20));
    writeFileSync(queue, 'abcd');
    writeFileSync(flushJournalPath(folder.path), lines.map((line) => `${line} ${queue}\n`).join(''));
    discardUnflushed(folder.path, stoppedMs);
    assert.equal(readFileSync(queue, 'latin1'), expected);
  });
