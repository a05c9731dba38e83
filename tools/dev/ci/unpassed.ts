import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { TestPart } from './part.ts';
import type { PartResult } from './scheduler.ts';

/** The items that did not pass when their part last ran, by the name of the part. */
type Unpassed = Readonly<Record<string, readonly string[]>>;

/**
 * Returns the parts that have items which did not pass, as recorded in `file`. Each returned part has only those items.
 */
export function partsToRerun(parts: readonly TestPart[], file: string): TestPart[] {
  const unpassed = read(file);
  return parts.flatMap((part) => (unpassed[part.name]?.length ? [{ ...part, items: unpassed[part.name]! }] : []));
}

/** Replaces the records of the parts that have run, and keeps the others. */
export function recordUnpassedItems(results: readonly PartResult[], file: string): void {
  const latest = results.map(({ name, jobs }) => [name, jobs.flatMap(({ unpassed }) => unpassed)] as const);
  mkdirSync(path.dirname(file), { recursive: true });
  writeFileSync(file, `${JSON.stringify({ ...read(file), ...Object.fromEntries(latest) }, null, 1)}\n`);
}

function read(file: string): Unpassed {
  return existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as Unpassed) : {};
}
