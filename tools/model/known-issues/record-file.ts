import type { z } from 'zod';
import { appendRecords, withErrorLocation, recordChangesToAppend, isRetracted, recordLines } from './record-lines.ts';

/**
 * Returns functions that read and add to an append-only file whose records have the given schema. Records with the same
 * `started` belong to one run.
 */
export function defineRecordFile<T extends { readonly started: string }>(schema: z.ZodType<T>, defaultFile: string) {
  const cache = new Map<string, readonly T[]>();
  const read = (file = defaultFile): readonly T[] => {
    if (!cache.has(file)) {
      const lines = recordLines(file).filter((line) => !isRetracted(line));
      cache.set(
        file,
        lines.map(({ number, value }) => withErrorLocation(file, number, () => schema.parse(value))),
      );
    }
    return cache.get(file)!;
  };
  /** Appends the records. Earlier records of the same runs are retracted if they are not among `added`. */
  const add = (added: readonly T[], file = defaultFile): void => {
    const earlier = recordLines(file).filter(({ value }) => added.some(({ started }) => started === value.started));
    appendRecords(file, recordChangesToAppend(earlier, added));
    cache.delete(file);
  };
  return { read, add, schema };
}
