import { closeSync, copyFileSync, existsSync, mkdirSync, openSync, readdirSync, readSync, writeSync } from 'node:fs';
import path from 'node:path';
import { readInt64, dataViewOf, writeInt64 } from '../../../reference-impl/base/bytes.ts';
import { copyDurably, fsyncPath } from './synced.ts';

// timerlog/<20 digits>, units of 52 bytes, big-endian:  0 size = 52 i32 | 28 commit log offset of the message i64 | …
//   `timerwheel` and `config/timercheck` refer to units and queue offsets, which do not change.

const unitBytes = 52;
const placeAt = 28;
const windowBytes = unitBytes * 20000;

/** Copies a store's timer files, translating commit log offsets with `find`. */
export function copyTimerFiles(from: string, to: string, find: (oldPlace: number) => number | undefined): void {
  const wheel = path.join(from, 'timerwheel');
  if (!existsSync(wheel)) return;
  copyDurably(wheel, path.join(to, 'timerwheel'));
  const folder = path.join(from, 'timerlog');
  if (!existsSync(folder)) return;
  mkdirSync(path.join(to, 'timerlog'), { recursive: true });
  for (const name of readdirSync(folder)) writeFile(path.join(folder, name), path.join(to, 'timerlog', name), find);
}

function writeFile(from: string, to: string, find: (oldPlace: number) => number | undefined): void {
  copyFileSync(from, to);
  const fd = openSync(to, 'r+');
  const bytes = Buffer.alloc(windowBytes);
  const view = dataViewOf(bytes);
  try {
    for (let position = 0; ; position += windowBytes) {
      const count = readSync(fd, bytes, 0, windowBytes, position);
      let end = 0;
      for (; end + unitBytes <= count && view.getInt32(end) === unitBytes; end += unitBytes) {
        const place = find(readInt64(view, end + placeAt));
        if (place !== undefined) writeInt64(view, end + placeAt, place);
      }
      writeSync(fd, bytes, 0, end, position);
      // Only an end marker and zeros follow the last unit.
      if (end < windowBytes) return;
    }
  } finally {
    closeSync(fd);
    fsyncPath(to);
  }
}
