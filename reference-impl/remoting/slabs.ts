import { viewOf } from '../base/bytes.ts';

export interface Slab {
  readonly bytes: Buffer;
  readonly view: DataView;
}

const leastBytes = 64 * 1024;
const mostBytes = 512 * 1024;
const freeMost = 8;

/**
 * Pool shared by all connections. It is a stack, because the most recently used slab is likely still in the CPU cache.
 */
const free: Slab[] = [];

/**
 * Returns a slab of at least `bytes` bytes.
 * @param tooSmall the size of a slab that filled up within one turn, or 0; the new slab is made larger
 */
export function takeSlab(bytes: number, tooSmall: number): Slab {
  const size = Math.max(bytes, leastBytes, Math.min(2 * tooSmall, mostBytes));
  const last = free.at(-1);
  if (last !== undefined && last.bytes.length >= size) return free.pop()!;
  const made = Buffer.allocUnsafeSlow(size);
  return { bytes: made, view: viewOf(made) };
}

export function releaseSlab(slab: Slab): void {
  if (free.length < freeMost && slab.bytes.length <= mostBytes) free.push(slab);
}
