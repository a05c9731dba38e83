import { totalmem } from 'node:os';
import type { LogWindow } from '../commit-log/arena.ts';
import type { CommitLog } from '../commit-log/commit-log.ts';
import type { GetMessageResult, GetMessageStatus, MessageFilter } from '../types.ts';

// The host's total memory, used to estimate which messages are still in the page cache.

export const totalMemoryBytes = totalmem();

/** Applies the tag filter. A message with an unknown hash passes, because consumers filter by tag again anyway. */
export function matchesTagsCode(filter: MessageFilter, tagsCode: number | null): boolean {
  return tagsCode === null || filter.matchesTagsCode(tagsCode);
}

/**
 * Reads the records for one pull request, which usually lie close together. Recent records come from the commit log's
 * memory buffers, and older records from a cached range of the file.
 */
export class RecordReader {
  readonly #log: CommitLog;
  readonly #isKept: boolean;
  #window: LogWindow | null = null;

  /** @param isKept whether the records must stay valid; otherwise the next store call may overwrite them */
  constructor(log: CommitLog, isKept: boolean) {
    this.#log = log;
    this.#isKept = isKept;
    log.written.beginRead();
  }

  read(offset: number, size: number): Buffer | null {
    let window = this.#window;
    if (window === null || offset < window.startOffset || offset + size > window.endOffset) {
      window = this.#log.written.windowForRead(offset, size, this.#isKept);
      if (window === null) return null;
      this.#window = window;
    }
    const at = offset - window.startOffset;
    return window.bytes.subarray(at, at + size);
  }
}

export function emptyGetMessageResult(
  status: GetMessageStatus,
  nextBeginOffset: number,
  minOffset: number,
  maxOffset: number,
): GetMessageResult {
  return { status, records: [], nextBeginOffset, minOffset, maxOffset, suggestPullingFromSlave: false };
}
