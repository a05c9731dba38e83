import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { z } from 'zod';
import { SetupError } from '../../../base/errors.ts';
import { guaranteesSchema } from '../guarantees/guarantees.ts';

const baseline = z.array(
  z.strictObject({
    name: z.string(),
    group: z.string(),
    guarantees: guaranteesSchema,
    logEnd: z.number().nullable(),
    logStart: z.number().optional(),
  }),
);

/**
 * For each broker: its guarantees before the upgrade, and the start and end offsets of its commit log before it
 * stopped.
 */
export type Baseline = z.infer<typeof baseline>;

const progressFile = z.strictObject({
  version: z.literal(1),
  /** The number of the last completed step; 0 if none. */
  done: z.number().int().min(0),
  /** The number of a later step that was run, and whose postconditions do not hold yet. */
  executed: z.number().int().optional(),
  /** When each step was shown, when it was seen to have been run, and when it was done; ms since the epoch. */
  times: z.array(
    z.strictObject({
      number: z.number().int(),
      offeredMs: z.number().optional(),
      typedMs: z.number(),
      heldMs: z.number(),
    }),
  ),
  baseline: baseline.optional(),
  /** Deviations from the runbook. */
  events: z.array(z.strictObject({ atMs: z.number(), text: z.string() })),
});

export type UpgradeProgress = z.infer<typeof progressFile>;

export const initialProgress: UpgradeProgress = { version: 1, done: 0, times: [], events: [] };

const fileIn = (folder: string) => path.join(folder, 'progress.json');

/**
 * Reads `progress.json`, if it exists. Throws `SetupError` if it is damaged or belongs to another runbook.
 * @param steps the number of steps in the runbook
 */
export function readProgress(folder: string, steps: number): UpgradeProgress {
  const file = fileIn(folder);
  if (!existsSync(file)) return initialProgress;
  const read = progressFile.safeParse(readJsonOrNull(file));
  if (read.success && read.data.done <= steps) return read.data;
  throw new SetupError(
    `${file} is damaged, or belongs to another runbook. Remove it, and pass the last completed step with --done.`,
  );
}

export function writeProgress(folder: string, progress: UpgradeProgress): void {
  const file = fileIn(folder);
  writeFileSync(`${file}.new`, `${JSON.stringify(progress, null, 1)}\n`);
  renameSync(`${file}.new`, file);
}

export function readJsonOrNull(file: string): unknown {
  try {
    return JSON.parse(readFileSync(file, 'utf8'));
  } catch (thrown) {
    if (thrown instanceof SyntaxError) return null;
    throw thrown;
  }
}
