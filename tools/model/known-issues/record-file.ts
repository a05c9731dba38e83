import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import type { z } from 'zod';

/** A committed file with one JSON record per line. Records with the same `started` belong to one run. */
export function recordFile<T extends { readonly started: string }>(line: z.ZodType<T>, usual: string) {
  const cache = new Map<string, readonly T[]>();
  const read = (file = usual): readonly T[] => {
    if (!cache.has(file)) {
      const lines = existsSync(file) ? (readFileSync(file, 'utf8').match(/.+/g) ?? []) : [];
      cache.set(
        file,
        lines.map((text) => line.parse(JSON.parse(text))),
      );
    }
    return cache.get(file)!;
  };
  /** Replaces earlier records of the same runs. */
  const add = (added: readonly T[], file = usual): void => {
    const others = read(file).filter(({ started }) => added.every((one) => one.started !== started));
    writeFileSync(file, [...others, ...added].map((one) => `${JSON.stringify(one)}\n`).join(''));
    cache.delete(file);
  };
  return { read, add };
}
