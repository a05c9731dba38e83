import type { z } from 'zod';
import { appendRecords, atLine, changesOf, isRetracted, recordLines } from './record-lines.ts';

/** An append-only file with records of one schema. Records with the same `started` belong to one run. */
export function recordFile<T extends { readonly started: string }>(schema: z.ZodType<T>, usual: string) {
  const cache = new Map<string, readonly T[]>();
  const read = (file = usual): readonly T[] => {
    if (!cache.has(file)) {
      const lines = recordLines(file).filter((line) => !isRetracted(line));
      cache.set(
        file,
        lines.map(({ number, value }) => atLine(file, number, () => schema.parse(value))),
      );
    }
    return cache.get(file)!;
  };
  /** Retracts the earlier records of the same runs that are not among `added`. */
  const add = (added: readonly T[], file = usual): void => {
    const earlier = recordLines(file).filter(({ value }) => added.some(({ started }) => started === value.started));
    appendRecords(file, changesOf(earlier, added));
    cache.delete(file);
  };
  return { read, add, schema };
}
