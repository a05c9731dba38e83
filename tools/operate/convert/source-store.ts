// A DLedger broker's store:  dledger-<selfId>/data/<20 digits>  entries | dledger-<selfId>/{checkpoint,currterm}
//   commitlog/<20 digits>    records from before DLedger was enabled, up to the first segment of entries
import { existsSync, readdirSync, statSync } from 'node:fs';
import path from 'node:path';
import { systemDisk } from '../../../reference-impl/base/disk.ts';
import { openDLedgerFolder } from '../../../reference-impl/dledger/folder-disk.ts';
import { type DLedgerCheckpoint, readCheckpoint } from '../../../reference-impl/dledger/state-file.ts';
import { SetupError } from '../../base/errors.ts';
import type { DLedgerLogFile } from './log-cursor.ts';

/** The file layout of a stopped DLedger store, determined without reading its log. */
export interface SourceStore {
  readonly root: string;
  /** `dLegerSelfId`: the name of this member in its group. */
  readonly selfId: string;
  /** The folder `dledger-<selfId>`. */
  readonly folder: string;
  readonly segmentBytes: number;
  /** The segments in ascending order and without gaps, plain ones first. */
  readonly files: readonly DLedgerLogFile[];
  readonly checkpoint: DLedgerCheckpoint | null;
  /** True if the broker did not shut down cleanly. */
  readonly aborted: boolean;
}

/** The marker file that keeps a broker from opening a partly converted log. */
export const unfinishedMarkerFileName = 'CONVERSION-UNFINISHED';

/**
 * Reads the file layout of a stopped DLedger store. Throws `SetupError` if the folder is not a DLedger store, or its
 * segments are inconsistent.
 */
export function readSourceStore(root: string): SourceStore {
  const folder = dledgerFolderOf(root);
  const entries = segmentsOf(path.join(folder, 'data'), false);
  const plain = segmentsOf(path.join(root, 'commitlog'), true);
  const first = entries[0]?.startOffset ?? Infinity;
  // Drop plain segments that start at or after the first DLedger segment: they were preallocated and never written.
  const files = [...plain.filter(({ startOffset }) => startOffset < first), ...entries];
  if (files.length === 0) {
    throw new SetupError(
      `${folder}/data has no log. If the old broker.conf has storePathDLedgerCommitLog, the log is there: make ${folder}/data a link to it.`,
    );
  }
  const segmentBytes = statSync(files[0]!.path).size;
  for (const [i, file] of files.entries()) assertFits(file, files[0]!.startOffset + i * segmentBytes, segmentBytes);
  return {
    root,
    selfId: path.basename(folder).slice('dledger-'.length),
    folder,
    segmentBytes,
    files,
    checkpoint: readCheckpoint(openDLedgerFolder(folder)),
    aborted: existsSync(path.join(root, 'abort')),
  };
}

function dledgerFolderOf(root: string): string {
  if (!existsSync(root) || !statSync(root).isDirectory()) {
    throw new SetupError(
      `${root} is not a folder. Specify the storePathRootDir of a stopped DLedger broker, or a copy of it.`,
    );
  }
  const names = readdirSync(root).filter((name) => /^dledger-./.test(name));
  if (names.length === 1) return path.join(root, names[0]!);
  if (names.length > 1) {
    const all = names.join(' and ');
    throw new SetupError(
      `${root} has the logs of two members, ${all}. Move away the one that the broker does not use (dLegerSelfId).`,
    );
  }
  const isStore = (folder: string) => readdirSync(folder).some((name) => /^dledger-./.test(name));
  const folders = systemDisk.list(root).filter(({ isDirectory }) => isDirectory);
  const below = folders.find(({ name }) => isStore(path.join(root, name)))?.name;
  if (below !== undefined) {
    throw new SetupError(
      `${root} is a parent folder of the store. Specify ${path.join(root, below)}, the broker's storePathRootDir.`,
    );
  }
  const isPlain = existsSync(path.join(root, 'commitlog'));
  throw new SetupError(
    isPlain
      ? `${root} is a plain store, without DLedger. A broker in controller mode can open it without conversion.`
      : `${root} has no folder dledger-<id>. Specify the storePathRootDir of a stopped DLedger broker, or a copy of it.`,
  );
}

function segmentsOf(folder: string, isPlain: boolean): DLedgerLogFile[] {
  if (!existsSync(folder)) return [];
  const files = readdirSync(folder)
    .filter((name) => /^\d{20}$/.test(name))
    .sort()
    .map((name) => ({ path: path.join(folder, name), startOffset: Number(name), isPlain }));
  // Ignore a last segment that was created but not yet allocated when the process died.
  if (files.length > 0 && statSync(files.at(-1)!.path).size === 0) files.pop();
  return files;
}

function assertFits({ path: file, startOffset }: DLedgerLogFile, expected: number, segmentBytes: number): void {
  const { size } = statSync(file);
  if (size !== segmentBytes) {
    throw new SetupError(
      `${file} has ${size} bytes, but the segments before it have ${segmentBytes}. The copy is incomplete.`,
    );
  }
  if (startOffset === expected) return;
  const missing = String(expected).padStart(20, '0');
  throw new SetupError(
    `${file} does not follow the previous segment: ${missing} is missing. Use the store of another member.`,
  );
}
