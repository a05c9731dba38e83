import { closeSync, openSync, readSync, statSync } from 'node:fs';

export function readFileSlice(file: string, start: number, bytesMax: number): string {
  const bytes = Buffer.alloc(Math.max(0, Math.min(statSync(file).size - start, bytesMax)));
  const descriptor = openSync(file, 'r');
  try {
    return bytes.toString('utf8', 0, readSync(descriptor, bytes, 0, bytes.length, start));
  } finally {
    closeSync(descriptor);
  }
}

export function readFileTail(file: string, bytesMax: number): string {
  return readFileSlice(file, Math.max(0, statSync(file).size - bytesMax), bytesMax);
}
