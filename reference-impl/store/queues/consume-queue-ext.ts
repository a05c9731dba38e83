import { readInt64, dataViewOf } from '../../base/bytes.ts';
import { readFully } from '../../base/file-io.ts';
import type { OpenFileCache } from '../../base/open-files.ts';
import { segmentPath } from '../../base/segments.ts';

// Read-only support for the consume queue extension (`enableConsumeQueueExt`) in
// <root>/consumequeue_ext/<topic>/<queueId>/. Switchlab writes tag hashes directly into the queue, but can open stores
// that use the extension. In those, a queue unit's tagsCode is an address: the position in the extension plus
// Long.MIN_VALUE.
// Extension unit:  0 size i16 | 2 tagsCode i64 | 10 storeTimestamp i64 | 18 bitMapSize i16 | bitMap

const unitSizeMin = 20;

/** Whether the i64 at `at` is an extension address, which is lower than any sign-extended 32-bit hash. */
export function isExtAddress(view: DataView, at: number): boolean {
  const high = view.getInt32(at);
  return high < -1 || (high === -1 && view.getInt32(at + 4) >= 0);
}

/** Resolves the address at `at` to its tag hash. Returns null if the extension does not contain it. */
export function readExtTagsCode(directory: string, files: OpenFileCache, view: DataView, at: number): number | null {
  const position = (view.getInt32(at) + 2147483648) * 4294967296 + view.getUint32(at + 4);
  const first = segmentPath(directory, 0);
  if (!files.disk.exists(first)) return null;
  const segmentSize = files.disk.size(first);
  const start = position - (position % segmentSize);
  const path = segmentPath(directory, start);
  if (!files.disk.exists(path)) return null;
  const unit = Buffer.alloc(unitSizeMin);
  const count = readFully(files.open(path), unit, 0, unitSizeMin, position - start);
  return count === unitSizeMin && unit.readInt16BE(0) >= unitSizeMin ? readInt64(dataViewOf(unit), 2) : null;
}
