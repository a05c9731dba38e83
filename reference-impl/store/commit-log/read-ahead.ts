import { dataViewOf } from '../../base/bytes.ts';
import type { LogWindow } from './arena.ts';

const firstBytes = 32 * 1024;
const mostBytes = 512 * 1024;
/** The maximum number of cached windows. Each reader at a different position in the log needs a separate window. */
const maxWindows = 8;

type Room = Pick<LogWindow, 'bytes' | 'view'>;

export function allocateWindowBuffer(size: number): Room {
  const bytes = Buffer.allocUnsafeSlow(size);
  return { bytes, view: dataViewOf(bytes) };
}

/** A cached window. `bytes` may be longer than the data read into it. */
interface ReadWindow extends LogWindow {
  /** True if a reader may still hold views of this buffer, in which case the buffer must never be overwritten. */
  lent: boolean;
}

/**
 * A read-ahead cache for the commit log files, shared by readers of different queues and groups. The window size
 * doubles for a sequential reader. The largest buffers are reused, because allocating them costs more than reading into
 * them.
 */
export class ReadAheadCache {
  /** The cached windows, most recently used last. */
  readonly #windows: ReadWindow[] = [];
  /** Evicted windows that the previous reader's records may still point into. */
  readonly #evicted: ReadWindow[] = [];
  #spare: ReadWindow | null = null;

  /**
   * Marks the start of a new read. The previous reader has finished with any records that it did not ask to keep, so
   * the buffers of evicted windows can now be reused.
   */
  begin(): void {
    if (this.#evicted.length === 0) return;
    this.#spare = this.#evicted.at(-1)!;
    this.#evicted.length = 0;
  }

  /** Returns a cached window that contains the whole record, or null. */
  holding(offset: number, size: number, isKept: boolean): LogWindow | null {
    const windows = this.#windows;
    for (let i = windows.length - 1; i >= 0; i--) {
      const window = windows[i]!;
      if (offset < window.startOffset || offset + size > window.endOffset) continue;
      if (i < windows.length - 1) windows.push(...windows.splice(i, 1));
      window.lent ||= isKept;
      return window;
    }
    return null;
  }

  /**
   * Returns the range to read for an uncached record. If a window ends shortly before the record, the range continues
   * from there.
   */
  next(offset: number, size: number): { readonly from: number; readonly to: number } {
    let end = 0;
    let bytes = 0;
    for (const { startOffset, endOffset } of this.#windows) {
      if (startOffset <= offset && endOffset > end) {
        end = endOffset;
        bytes = endOffset - startOffset;
      }
    }
    const goesOn = offset < end + bytes;
    const from = goesOn ? Math.min(offset, end) : offset;
    return { from, to: Math.max(offset + size, from + (goesOn ? Math.min(2 * bytes, mostBytes) : firstBytes)) };
  }

  /** Returns a buffer for `size` bytes, reusing the spare one if it fits. */
  room(size: number): Room {
    const spare = this.#spare;
    if (spare === null || size > mostBytes || size <= mostBytes / 2) return allocateWindowBuffer(size);
    this.#spare = null;
    return spare;
  }

  keep({ startOffset, endOffset, bytes, view }: LogWindow, isKept: boolean): void {
    if (this.#windows.length === maxWindows) this.#evict(this.#windows.shift()!);
    this.#windows.push({ startOffset, endOffset, bytes, view, lent: isKept });
  }

  clear(): void {
    this.#windows.length = 0;
  }

  #evict(window: ReadWindow): void {
    if (!window.lent && window.bytes.length === mostBytes) this.#evicted.push(window);
  }
}
