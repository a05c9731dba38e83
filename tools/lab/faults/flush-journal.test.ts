import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from '../machine/folders.ts';
import { discardUnflushed, journalIn } from './flush-journal.ts';

test('a power loss keeps what was flushed last, and the size of each file', async () => {
  await using folder = await temporaryFolder();
  const [log, index, deleted] = ['0'.repeat(20), '20261226120000000', '1'.repeat(20)].map((name) =>
    path.join(folder.path, name),
  );
  for (const file of [log!, index!]) writeFileSync(file, 'abcdef');
  // The kill cut off the last line.
  writeFileSync(journalIn(folder.path), `0 ${log}\n5 ${log}\n2 ${log}\n0 ${index}\n0 ${deleted}\n6 ${log}`);
  discardUnflushed(folder.path);
  assert.equal(readFileSync(log!, 'latin1'), 'ab\0\0\0\0');
  assert.equal(readFileSync(index!, 'latin1'), 'abcdef');
});

test('a power loss keeps the durable bytes after a truncation point, and undoes unflushed writes over them', async () => {
  await using folder = await temporaryFolder();
  const log = path.join(folder.path, '0'.repeat(20));
  writeFileSync(`${log}.truncated`, 'abcde');
  const after = (journal: string) => {
    writeFileSync(log, 'abXYefg');
    writeFileSync(journalIn(folder.path), journal);
    discardUnflushed(folder.path);
    return readFileSync(log, 'latin1');
  };
  const cut = `created ${log}\n5 ${log}\ntruncated ${log}\n2 ${log}\n`;
  assert.equal(after(`${cut}3 ${log}\n`), 'abXde\0\0');
  assert.equal(after(`${cut}0 ${log}\ncreated ${log}\n3 ${log}\n`), 'abX\0\0\0\0');
});
