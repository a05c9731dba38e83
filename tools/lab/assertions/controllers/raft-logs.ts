// A unit of a DLedger index file has 32 bytes, big-endian:
//   0 magic = 1 i32 | 4 pos i64 | 12 size i32 | 16 index i64 | 24 term i64
// The entry at `pos` in the data files has a header of 44 bytes, followed by the length of its body and the body.
import { createHash } from 'node:crypto';
import { closeSync, globSync, openSync, readFileSync, readSync } from 'node:fs';
import path from 'node:path';
import { readInt64, dataViewOf } from '../../../../reference-impl/base/bytes.ts';
import type { Settings } from '../../../base/input/settings-file.ts';
import { type SegmentFile, segmentFiles } from '../../traffic/commit-log.ts';

const unitBytes = 32;
const unitMagic = 1;
const entryHeaderBytes = 44;
/** The number of index units read at a time. */
const unitsRead = 256;

export interface RaftEntry {
  readonly index: number;
  readonly term: number;
  /** The hash of the entry's body. */
  readonly digest: string;
}

/**
 * Returns the first index at which two Raft logs differ or the shorter one ends, or null if they are equal. Entries
 * before the later of their two starts are ignored.
 */
export function firstDifferingIndex(first: readonly RaftEntry[], second: readonly RaftEntry[]): number | null {
  const begin = Math.max(first[0]?.index ?? 0, second[0]?.index ?? 0);
  const [a, b] = [first, second].map((log) => log.filter(({ index }) => index >= begin)) as [RaftEntry[], RaftEntry[]];
  const [shorter, longer] = a.length < b.length ? [a, b] : [b, a];
  return longer.find(({ term, digest }, i) => shorter[i]?.term !== term || shorter[i].digest !== digest)?.index ?? null;
}

/** The first index at which both logs have an entry, and the entries differ. */
export function firstConflictingIndex(first: readonly RaftEntry[], second: readonly RaftEntry[]): number | null {
  const index = firstDifferingIndex(first, second);
  return [first, second].every((log) => log.some((entry) => entry.index === index)) ? index : null;
}

export function raftLogOf(controller: Settings): RaftEntry[] {
  const folder = logFolderOf(controller);
  return folder === undefined ? [] : readRaftLog(folder);
}

/** The entries up to the commit index of a controller's last checkpoint. */
export function committedLogOf(controller: Settings): RaftEntry[] {
  const folder = logFolderOf(controller);
  if (folder === undefined) return [];
  // Read the checkpoint before the log. A checkpoint read afterwards could cover an entry that was replaced after the
  // log was read.
  const committedIndex = readCommittedIndex(folder);
  return readRaftLog(folder).filter(({ index }) => index <= committedIndex);
}

function logFolderOf({ controllerStorePath }: Settings): string | undefined {
  return globSync(path.join(String(controllerStorePath), 'dledger-*'))[0];
}

function readCommittedIndex(folder: string): number {
  try {
    return Number(/^committedIndex=(\d+)/m.exec(readFileSync(path.join(folder, 'checkpoint'), 'utf8'))?.[1] ?? -1);
  } catch (thrown) {
    // The file is missing before the first checkpoint, and while DLedger replaces it.
    if ((thrown as NodeJS.ErrnoException).code === 'ENOENT') return -1;
    throw thrown;
  }
}

/** Reads a DLedger log, even while its controller is running. @param folder contains `index` and `data` */
export function readRaftLog(folder: string): RaftEntry[] {
  const filesIn = (name: string) => segmentFiles(...globSync(path.join(folder, name)));
  const data = filesIn('data');
  const entries: RaftEntry[] = [];
  for (const { position, size, index, term } of unitsIn(filesIn('index'))) {
    // Stop at a lower term: a truncation leaves stale index units in the file, after the units of a later term.
    if (term < (entries.at(-1)?.term ?? 0)) break;
    const file = data.findLast(({ startOffset }) => startOffset <= position);
    const bytes = file === undefined ? Buffer.alloc(0) : readAt(file, position - file.startOffset, size);
    entries.push({ index, term, digest: createHash('sha256').update(bytes.subarray(entryHeaderBytes)).digest('hex') });
  }
  return entries;
}

/** Yields index units up to the first one without the magic number. Files are preallocated with zeros. */
function* unitsIn(files: readonly SegmentFile[]) {
  for (const file of files)
    for (let offset = 0; offset < file.size; offset += unitsRead * unitBytes) {
      const view = dataViewOf(readAt(file, offset, unitsRead * unitBytes));
      for (let at = 0; at + unitBytes <= view.byteLength; at += unitBytes) {
        if (view.getInt32(at) !== unitMagic) return;
        const [position, index, term] = [4, 16, 24].map((field) => readInt64(view, at + field)) as [
          number,
          number,
          number,
        ];
        yield { position, size: view.getInt32(at + 12), index, term };
      }
    }
}

function readAt({ file }: SegmentFile, position: number, length: number): Buffer {
  const descriptor = openSync(file, 'r');
  try {
    const bytes = Buffer.alloc(length);
    return bytes.subarray(0, readSync(descriptor, bytes, 0, length, position));
  } finally {
    closeSync(descriptor);
  }
}
