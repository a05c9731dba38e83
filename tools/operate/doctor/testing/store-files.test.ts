import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { dir } from 'tmp-promise';
import { javaCrc32 } from '../../../../reference-impl/base/bytes.ts';
import { readEpochs } from '../../../model/deployment/store/store-epochs.ts';
import { findDamagedTables } from '../../../model/deployment/store/store-tables.ts';

/** Runs `read` on a temporary folder with these files. A null content creates a subfolder. */
async function reading<T>(files: Readonly<Record<string, string | null>>, read: (folder: string) => T): Promise<T> {
  const { path: folder, cleanup } = await dir({ unsafeCleanup: true });
  for (const [name, text] of Object.entries(files)) {
    const place = path.join(folder, name);
    mkdirSync(text === null ? place : path.dirname(place), { recursive: true });
    if (text !== null) writeFileSync(place, text);
  }
  const result = read(folder);
  await cleanup();
  return result;
}

const whole = '{"offsetTable":{1:3,},/* a comment */"dataVersion":{"counter":1}}';
const tables = [
  ['whole', whole, undefined, []],
  ['absent', undefined, undefined, []],
  ['whole, with zeros behind it', `${whole}\0\0`, undefined, []],
  ['damaged, with a copy', '\0\0\0', whole, ['copy']],
  ['missing, with a copy', undefined, whole, ['copy']],
  ['cut off, with a copy that is cut off', '{"offsetTable":{1:3', '{"offsetTable":', ['nothing']],
  ['missing, with a damaged copy', undefined, '{', ['nothing']],
  ['a folder, with a damaged copy', null, '{', ['nothing']],
  ['damaged, without a copy', '{', undefined, ['empty']],
  ['empty, with an empty copy', '', '', ['empty']],
] as const;
for (const [what, main, copy, takes] of tables)
  test(`for a table that is ${what}, the broker loads ${takes[0] ?? 'it'}`, async () => {
    const files = {
      ...(main !== undefined && { 'config/delayOffset.json': main }),
      ...(copy !== undefined && { 'config/delayOffset.json.bak': copy }),
    };
    const damaged = await reading(files, findDamagedTables);
    assert.deepEqual(
      damaged.map((table) => table.takes),
      takes,
    );
  });

const entries = '1-0\n2-88\n';
const epochFile = `2\n${javaCrc32(Buffer.from(entries))}\n${entries}`;
const epochs = [
  ['whole', epochFile, '', null, 2],
  ['a folder', null, epochFile, 'folder', 0],
  ['empty', '', epochFile, 'stops', 0],
  ['of zeros', '\0\0\0\0', epochFile, 'stops', 0],
  ['cut off, with a copy', epochFile.slice(0, -3), epochFile, null, 2],
  ['cut off, with a copy that is changed', epochFile.slice(0, -3), epochFile.replace('88', '89'), 'lost', 0],
] as const;
for (const [what, main, copy, damage, count] of epochs)
  test(`an epoch file that is ${what} yields ${damage ?? `${count} epochs`}`, async () => {
    const read = await reading({ e: main, 'e.bak': copy }, (folder) => readEpochs(path.join(folder, 'e')));
    assert.deepEqual([read.epochDamage, read.epochs.length], [damage, count]);
  });
