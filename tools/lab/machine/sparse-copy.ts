import { constants } from 'node:fs';
import { copyFile, type FileHandle, mkdir, open, readdir, realpath, stat, utimes } from 'node:fs/promises';
import path from 'node:path';
import { execa, execaSync } from 'execa';

export interface TreeFile {
  /** The path relative to the folder. */
  readonly name: string;
  readonly bytes: number;
  /** The allocated size, which excludes holes. */
  readonly bytesOnDisk: number;
}

export interface CopyOptions {
  /** Called after each chunk with the number of bytes processed since the previous call. */
  readonly onBytes?: (bytes: number) => void;
  /** Aborts the copy. Data that was already copied is not removed. */
  readonly signal?: AbortSignal;
  /** If true, the thread is blocked while `cp` runs, so that no simulated time passes meanwhile. */
  readonly blocks?: boolean;
}

const partBytes = 1024 * 1024;
/** The size of a file system block. Holes in a sparse file consist of whole blocks. */
const blockBytes = 4096;
const zeros = Buffer.alloc(blockBytes);
const statBlockBytes = 512;
/** If a file has at least this many bytes of holes, starting `cp` is faster than reading the zeros. */
const minHoleBytesForCp = 32 * partBytes;

/**
 * Lists the files of a folder recursively. Symbolic links are followed, because a copied link would point back to the
 * source. Throws on a dangling or cyclic link.
 */
export async function listTreeFiles(folder: string, name = '', ancestors: readonly string[] = []): Promise<TreeFile[]> {
  const here = path.join(folder, name);
  const real = await realpath(here);
  if (ancestors.includes(real)) throw new Error(`${here} is a symbolic link to a folder that contains it.`);
  const files: TreeFile[] = [];
  for (const entry of (await readdir(here)).sort()) {
    const below = path.join(name, entry);
    const found = await stat(path.join(folder, below));
    if (found.isDirectory()) files.push(...(await listTreeFiles(folder, below, [...ancestors, real])));
    else if (found.isFile()) files.push({ name: below, bytes: found.size, bytesOnDisk: found.blocks * statBlockBytes });
  }
  return files;
}

/**
 * Copies files and keeps their timestamps, on which message retention depends. Uses reflinks if the file system
 * supports them, and otherwise writes zero blocks as holes. Existing files are overwritten.
 */
export async function copyTree(
  files: readonly (readonly [source: string, target: string])[],
  { onBytes = () => undefined, signal, blocks }: CopyOptions = {},
): Promise<void> {
  const part = Buffer.allocUnsafe(partBytes);
  let shares = true;
  for (const [source, target] of files) {
    signal?.throwIfAborted();
    await mkdir(path.dirname(target), { recursive: true });
    shares &&= await clone(source, target);
    if (shares || (await copyPastHoles(source, target, { signal, blocks }))) onBytes((await stat(source)).size);
    else await copyData(source, target, part, onBytes, signal);
    const { atime, mtime } = await stat(source);
    await utimes(target, atime, mtime);
  }
}

async function clone(source: string, target: string): Promise<boolean> {
  try {
    await copyFile(source, target, constants.COPYFILE_FICLONE_FORCE);
    return true;
  } catch {
    return false; // No reflink support. Any other error is reported by the fallback copy.
  }
}

/**
 * Copies a large sparse file with GNU `cp`. Node cannot locate holes and would read a gigabyte of zeros per commit log
 * file. Returns false if nothing was copied.
 */
async function copyPastHoles(source: string, target: string, { signal, blocks }: CopyOptions): Promise<boolean> {
  const stats = await stat(source);
  if (stats.size - stats.blocks * statBlockBytes < minHoleBytesForCp) return false;
  const options = { reject: false, ...(signal === undefined ? {} : { cancelSignal: signal }) };
  const args = ['--sparse=always', '--', source, target];
  // This fails if `cp` is missing or not GNU's. Any other error is reported by the fallback copy.
  return !(blocks ? execaSync('cp', args, { reject: false }) : await execa('cp', args, options)).failed;
}

async function copyData(
  source: string,
  target: string,
  part: Buffer,
  onBytes: (bytes: number) => void,
  signal: AbortSignal | undefined,
): Promise<void> {
  await using input = await open(source, 'r');
  const { mode } = await input.stat();
  await using output = await open(target, 'w', mode);
  let at = 0;
  for (;;) {
    signal?.throwIfAborted();
    const { bytesRead } = await input.read(part, 0, partBytes, at);
    if (bytesRead === 0) break;
    for (const [start, end] of dataRanges(part.subarray(0, bytesRead)))
      await writeAll(output, part.subarray(start, end), at + start);
    at += bytesRead;
    onBytes(bytesRead);
  }
  await output.truncate(at);
}

/**
 * Writes all the bytes, repeating the write as needed. A write to a nearly full disk can be partial, and the next write
 * then reports the error.
 */
async function writeAll(output: FileHandle, bytes: Buffer, position: number): Promise<void> {
  for (let done = 0; done < bytes.length;)
    done += (await output.write(bytes, done, bytes.length - done, position + done)).bytesWritten;
}

/** The start and end of each range of blocks that are not all zeros, in order. */
export function dataRanges(bytes: Buffer): [start: number, end: number][] {
  const runs: [number, number][] = [];
  for (let at = 0; at < bytes.length; at += blockBytes) {
    const end = Math.min(at + blockBytes, bytes.length);
    if (bytes.compare(zeros, 0, end - at, at, end) === 0) continue;
    const last = runs.at(-1);
    if (last?.[1] === at) last[1] = end;
    else runs.push([at, end]);
  }
  return runs;
}
