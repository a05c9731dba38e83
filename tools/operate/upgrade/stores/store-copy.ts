import { existsSync } from 'node:fs';
import { statfs } from 'node:fs/promises';
import path from 'node:path';
import { SetupError } from '../../../base/errors.ts';
import { copyTree, listTreeFiles, type TreeFile } from '../../../lab/machine/sparse-copy.ts';
import { segmentFiles } from '../../../lab/traffic/commit-log.ts';

export interface StoreCopy {
  /** The server's configuration file, as the user named it. */
  readonly of: string;
  readonly from: string;
  readonly to: string;
  /** The destination of the commit log, which the configuration may place outside the store. */
  readonly commitLog: string;
  /** The number of additional copies that the plan makes while it runs. */
  readonly again: number;
}

export interface MeasuredCopy extends StoreCopy {
  readonly files: readonly TreeFile[];
}

const commitLogName = 'commitlog';
/** Additional disk space per store for the data that the rehearsal itself writes. */
const headroomBytes = 64 * 1024 * 1024;
const progressMs = 1_000;

/** Lists the files of a store with their sizes. Throws `SetupError` if it contains a dangling link. */
export async function measureStore(copy: StoreCopy): Promise<MeasuredCopy> {
  try {
    return { ...copy, files: await listTreeFiles(copy.from) };
  } catch (thrown) {
    throw failure(copy, thrown);
  }
}

export async function assertEnoughDiskSpace(copies: readonly MeasuredCopy[], folder: string): Promise<void> {
  const needed = copies.reduce((sum, copy) => sum + bytesNeeded(copy), 0);
  const { bavail, bsize } = await statfs(folder);
  if (needed <= bavail * bsize) return;
  throw new SetupError(
    `The copies of the stores need ${megabytes(needed)}, but ${folder} has only ${megabytes(bavail * bsize)} free. Free some space, or choose another location with --folder.`,
  );
}

/**
 * Returns the maximum disk space that the copies of a store need. Only allocated blocks count, because the files are
 * sparse.
 */
function bytesNeeded({ files, again }: MeasuredCopy): number {
  return headroomBytes + (1 + again) * files.reduce((sum, { bytesOnDisk }) => sum + bytesOnDisk, 0);
}

/**
 * Copies a store; the original is only read. Throws `SetupError` when something cannot be read or written.
 * @param onProgress called once a second
 */
export async function copyStore(
  copy: MeasuredCopy,
  onProgress: (text: string) => void,
  signal: AbortSignal,
): Promise<void> {
  const { files, from } = copy;
  const total = files.reduce((sum, { bytes }) => sum + bytes, 0);
  let done = 0;
  let reportedMs = Date.now();
  const onBytes = (bytes: number) => {
    done += bytes;
    if (Date.now() - reportedMs < progressMs) return;
    reportedMs = Date.now();
    onProgress(`${Math.floor((100 * done) / total)} % of ${megabytes(total)}`);
  };
  try {
    const pairs = files.map(({ name }) => [path.join(from, name), placeOf(name, copy)] as const);
    await copyTree(pairs, { onBytes, signal });
  } catch (thrown) {
    signal.throwIfAborted();
    throw failure(copy, thrown);
  }
}

function placeOf(name: string, { to, commitLog }: StoreCopy): string {
  const [first, ...rest] = name.split(path.sep);
  return first === commitLogName ? path.join(commitLog, ...rest) : path.join(to, name);
}

function failure({ from, of }: StoreCopy, thrown: unknown): SetupError {
  const said = thrown instanceof Error ? thrown.message : String(thrown);
  return new SetupError(`The store of ${of} could not be copied from ${from}: ${said}`, { cause: thrown });
}

/** Rejects a folder that is not a broker's store, or that lacks a commit log configured outside the store. */
export function assertIsBrokerStore({ from, to, of, commitLog }: StoreCopy): void {
  const parts = [commitLogName, 'config', 'consumequeue'];
  if (!parts.some((part) => existsSync(path.join(from, part))))
    throw new SetupError(`--store of ${of}: ${from} is not a broker's store (it has none of ${parts.join(', ')}).`);
  if (commitLog !== path.join(to, commitLogName) && !existsSync(path.join(from, commitLogName)))
    throw new SetupError(
      `--store of ${of}: storePathCommitLog is outside the store, and ${from} has no ${commitLogName}. Copy the commit log there, or add a symbolic link to it.`,
    );
}

/** Rejects a store whose segment size differs from the configuration, because no broker would start on it. */
export function assertSegmentSize({ from, of }: StoreCopy, configuredBytes: number): void {
  const folder = path.join(from, commitLogName);
  const [first] = existsSync(folder) ? segmentFiles(folder) : [];
  if (first === undefined || first.size === configuredBytes) return;
  throw new SetupError(
    `${of}: its store has commit log files of ${first.size} bytes, but mappedFileSizeCommitLog is ${configuredBytes}, so the broker cannot start. Set the correct size in the file, or for the rehearsal with --set mappedFileSizeCommitLog=${first.size}.`,
  );
}

function megabytes(bytes: number): string {
  return `${Math.ceil(bytes / 1024 / 1024)} MiB`;
}
