// Reads from its files where the log of a fixed-role or DLedger broker ends. The only request that reports this offset
// makes a 5.x broker scan its whole timer wheel, and on DLedger it omits uncommitted entries.
import { closeSync, globSync, openSync, readSync } from 'node:fs';
import path from 'node:path';
import { dataViewOf } from '../../../reference-impl/base/bytes.ts';
import { segmentEndResult, physicalOffsetOf, recordSizeAt } from '../../../reference-impl/message/record.ts';
import { isSettingTrue, type Settings } from '../../base/input/settings-file.ts';
import type { LogEpoch } from '../run/log-ends.ts';

export interface StoredLogEnd {
  readonly endOffset: number;
  /** The terms of a DLedger log. */
  readonly epochs: readonly LogEpoch[];
  readonly bytesRead: number;
}

/**
 * The header of the commit log record or DLedger entry at a position. It is `'file ends'` if the log continues in the
 * next file, and null if the log ends here.
 */
type Head = { readonly size: number; readonly term?: number } | 'file ends' | null;
type HeadReader = (view: DataView, at: number, offset: number) => Head;

const headBytes = 48;
const window = Buffer.alloc(64 * 1024);
const windowView = dataViewOf(window);
/** The size of the longest log that is read. A longer log would take too long to read on every poll. */
const bytesMax = 64 * 1024 * 1024;

const recordHead: HeadReader = (view, at, offset) => {
  const size = recordSizeAt(view, at, Infinity);
  if (size === segmentEndResult) return 'file ends';
  return size > 0 && physicalOffsetOf(view, at) === offset ? { size } : null;
};

/** Reads the header of a DLedger entry, which begins with its magic code, size, index, term and offset. */
const entryHead: HeadReader = (view, at, offset) => {
  if (view.getInt32(at) === -1) return 'file ends';
  const size = view.getInt32(at + 4);
  const isEntry = size >= headBytes && Number(view.getBigInt64(at + 24)) === offset;
  return isEntry ? { size, term: Number(view.getBigInt64(at + 16)) } : null;
};

/**
 * Reads a broker's log files to find where its log ends. Returns null if the settings do not name the store, or if the
 * log is too long. Throws if a file is deleted during the read.
 */
export function readStoredLogEnd(settings: Settings): StoredLogEnd | null {
  const isDledger = isSettingTrue(settings.enableDLegerCommitLog);
  const files = logFiles(settings, isDledger);
  if (files === null) return null;
  const epochs: LogEpoch[] = [];
  const startOffset = files[0]?.offset ?? 0;
  let endOffset = startOffset;
  reading: for (const { file, offset: fileOffset } of files)
    for (const { head, offset } of headsIn(file, fileOffset, isDledger ? entryHead : recordHead)) {
      if (head === 'file ends') break;
      const lastTerm = epochs.at(-1)?.epoch ?? -1;
      // DLedger does not erase what it truncates, so entries of an earlier term can follow the end of the log.
      if (head === null || (head.term ?? lastTerm) < lastTerm) break reading;
      if (head.term !== undefined && head.term > lastTerm) epochs.push({ epoch: head.term, startOffset: offset });
      endOffset = offset + head.size;
      if (endOffset - startOffset > bytesMax) return null;
    }
  return { endOffset, epochs, bytesRead: endOffset - startOffset };
}

function logFiles({ storePathRootDir: store, storePathCommitLog: logs }: Settings, isDledger: boolean) {
  if (store === undefined) return null;
  const plainFolders = logs === undefined ? [path.join(String(store), 'commitlog')] : String(logs).split(',');
  const found = isDledger
    ? filesIn(String(store), 'dledger-*/data/0*')
    : plainFolders.flatMap((folder) => filesIn(folder.trim(), '0*'));
  return found.map((file) => ({ file, offset: Number(path.basename(file)) })).sort((a, b) => a.offset - b.offset);
}

const filesIn = (cwd: string, pattern: string) => globSync(pattern, { cwd }).map((file) => path.join(cwd, file));

function* headsIn(file: string, fileOffset: number, headAt: HeadReader): Generator<{ head: Head; offset: number }> {
  const descriptor = openSync(file, 'r');
  try {
    let windowAt = -Infinity;
    for (let at = 0; ;) {
      if (at + headBytes > windowAt + window.length) {
        windowAt = at;
        window.fill(0, readSync(descriptor, window, 0, window.length, at));
      }
      const head = headAt(windowView, at - windowAt, fileOffset + at);
      yield { head, offset: fileOffset + at };
      if (head === null || head === 'file ends') return;
      at += head.size;
    }
  } finally {
    closeSync(descriptor);
  }
}
