import { closeSync, fstatSync, openSync, readSync } from 'node:fs';
import { errorText } from '../../../reference-impl/base/errors.ts';
import { decodeText } from './decoded.ts';
import { formatByteLimit } from './input-limits.ts';

export interface UnreadableInput {
  /** `failed`: a system error, or another encoding. `refused`: the content is over the limit, or is not text. */
  readonly kind: 'failed' | 'refused';
  readonly why: string;
}

const chunkBytes = 64 * 1024;

export function readInputFile(file: string, bytesMax: number): Buffer | UnreadableInput {
  let bytes: Buffer | null;
  try {
    bytes = readAtMost(file, bytesMax);
  } catch (thrown) {
    return { kind: 'failed', why: readErrorText(thrown) };
  }
  if (bytes === null) return { kind: 'refused', why: `it is larger than the limit of ${formatByteLimit(bytesMax)}` };
  return isBinary(bytes) ? { kind: 'refused', why: 'it is not a text file in UTF-8' } : bytes;
}

export function readInputText(file: string, bytesMax: number): string | UnreadableInput {
  return textOfInput(readInputFile(file, bytesMax));
}

export function textOfInput(content: Buffer | UnreadableInput): string | UnreadableInput {
  try {
    return Buffer.isBuffer(content) ? decodeText(content) : content;
  } catch (thrown) {
    return { kind: 'failed', why: errorText(thrown) };
  }
}

const readErrors: Readonly<Record<string, string>> = {
  ENOENT: 'there is no such file',
  ENOTDIR: 'there is no such file',
  EISDIR: 'it is a folder',
  EACCES: 'this user may not read it',
  ELOOP: 'its symbolic links form a loop',
};

export function readErrorText(thrown: unknown): string {
  return readErrors[(thrown as NodeJS.ErrnoException).code ?? ''] ?? errorText(thrown);
}

/**
 * Reads a file, or returns null if it is larger than `bytesMax`. Pipes and devices report no size, so the bytes are
 * also counted while they are read.
 */
function readAtMost(file: string, bytesMax: number): Buffer | null {
  const descriptor = openSync(file, 'r');
  try {
    if (fstatSync(descriptor).size > bytesMax) return null;
    const chunk = Buffer.allocUnsafe(chunkBytes);
    const parts: Buffer[] = [];
    for (let total = 0; total <= bytesMax;) {
      const length = readSync(descriptor, chunk);
      if (length === 0) return Buffer.concat(parts);
      parts.push(Buffer.from(chunk.subarray(0, length)));
      total += length;
    }
    return null;
  } finally {
    closeSync(descriptor);
  }
}

/**
 * Guesses whether content is binary from its share of control characters, which is about a tenth in compressed or
 * random data. Zero bytes are not counted, because they occur in UTF-16 text and in files that a power loss damaged.
 * The `doctor` command has rules that report both cases.
 */
function isBinary(bytes: Buffer): boolean {
  const sample = bytes.subarray(0, chunkBytes);
  const controls = sample.filter((byte) => (byte > 0 && byte < 0x09) || (byte > 0x0d && byte < 0x20 && byte !== 0x1b));
  return controls.length > Math.max(8, sample.length / 25);
}
