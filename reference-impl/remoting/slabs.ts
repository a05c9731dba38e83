import { dataViewOf } from '../base/bytes.ts';

export interface Slab {
  readonly bytes: Buffer;
  readonly view: DataView;
}

const minSlabBytes = 64 * 1024;
const maxPooledSlabBytes = 512 * 1024;
const maxFreeSlabs = 8;

/**
 * The free slabs, which are buffers for outgoing frames, shared by all connections. The pool is a stack, because the
 * most recently used slab is probably still in the CPU cache.
 */
const free: Slab[] = [];

/**
 * Returns a slab of at least `bytes` bytes.
 * @param tooSmall the size of the previous slab if it filled up within one event loop turn, or else 0; the new slab is
 * made larger than that
 */
export function takeSlab(bytes: number, tooSmall: number): Slab {
  const size = Math.max(bytes, minSlabBytes, Math.min(2 * tooSmall, maxPooledSlabBytes));
  const last = free.at(-1);
  if (last !== undefined && last.bytes.length >= size) return free.pop()!;
  const made = Buffer.allocUnsafeSlow(size);
  return { bytes: made, view: dataViewOf(made) };
}

export function releaseSlab(slab: Slab): void {
  if (free.length < maxFreeSlabs && slab.bytes.length <= maxPooledSlabBytes) free.push(slab);
}
