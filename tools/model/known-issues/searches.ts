// matrix/searches.ndjson records what campaigns found on Apache's releases and on the patched build. Each line is one
// `RecordedSearch`.
import path from 'node:path';
import { z } from 'zod';
import { projectRoot } from '../../base/paths/project-root.ts';
import { buildSchemaFields } from './builds.ts';
import { defineRecordFile } from './record-file.ts';

const search = z.strictObject({
  release: z.string(),
  ...buildSchemaFields,
  started: z.iso.datetime(),
  seeds: z.array(z.int()),
  commits: z.array(z.string()),
  hardware: z.string(),
  minutes: z.number(),
  /** The workaround settings that every cluster's brokers had, as `key=value`. */
  settings: z.array(z.string()).optional(),
  /** The number of checked faults of each kind. */
  faults: z.record(z.string(), z.int()),
  /** The number of further faults whose check was inconclusive. */
  unchecked: z.int(),
  /**
   * One entry for each check that found protected messages lost. It has the faults injected since the previous check,
   * and the known issues or other cause of the loss.
   */
  losses: z.array(
    z.strictObject({ after: z.array(z.string()), issues: z.array(z.string()), unexplained: z.string().optional() }),
  ),
  /** One entry for each other check that failed or found messages missing. */
  failures: z.array(
    z.strictObject({
      after: z.array(z.string()),
      failed: z.array(z.string()),
      issues: z.array(z.string()),
      /** In-sync replicas differed. */
      diverged: z.literal([true, 'unknown']).optional(),
    }),
  ),
  /** The number of lost messages whose loss the settings permit. */
  allowed: z.union([z.int(), z.literal('unknown')]),
  /** Information about the search that comes from sources other than its journal. */
  note: z.string().optional(),
  /**
   * The length of each streak of consecutive checked faults without a loss, in order. A streak also ends where a check
   * failed or messages were missing, even if no loss was proven.
   */
  cleanRuns: z.array(z.int()).min(1),
});

export type RecordedSearch = z.output<typeof search>;

export const {
  read: recordedSearches,
  add: recordSearches,
  schema: searchSchema,
} = defineRecordFile(search, path.join(projectRoot, 'matrix/searches.ndjson'));

export interface SearchTotals {
  readonly checked: number;
  readonly unchecked: number;
  readonly losses: RecordedSearch['losses'];
  /** The number of checks that failed or missed messages without proving a loss. */
  readonly failed: number;
}

/** Adds up the searches of one build. */
export function sumSearches(searches: readonly RecordedSearch[]): SearchTotals {
  return {
    checked: searches.flatMap(({ faults }) => Object.values(faults)).reduce((sum, count) => sum + count, 0),
    unchecked: searches.reduce((sum, { unchecked }) => sum + unchecked, 0),
    losses: searches.flatMap((search) => search.losses),
    failed: searches.flatMap((search) => search.failures).length,
  };
}

export function sumOf(counts: readonly (number | 'unknown')[]): number | 'unknown' {
  return counts.every((count) => count !== 'unknown') ? counts.reduce((a, b) => a + b, 0) : 'unknown';
}
