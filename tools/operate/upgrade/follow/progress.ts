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
export type PreUpgradeBaseline = z.infer<typeof baseline>;

const position = z.strictObject({
  steps: z.array(
    z.strictObject({
      number: z.number().int(),
      /** The servers on which the step is in effect, and those on which it is known to have been left out. */
      ran: z.array(z.string()),
      missed: z.array(z.string()),
      isShown: z.boolean(),
      /** True if the step may have been run while `follow` was not running. */
      isUncertain: z.boolean(),
      /** True if the step was run on all of its servers, and its postconditions have held. */
      isComplete: z.boolean(),
    }),
  ),
  /** The number of the first step of the section to which the operator was last directed. */
  current: z.number().int().nullable(),
  /** The step number given with `--done`: the operator has declared all steps up to this one complete. */
  accepted: z.number().int(),
  isPrepared: z.boolean(),
  /** For each server, the start time of its most recently seen process, or `stopped` if it was last seen stopped. */
  processes: z.array(z.tuple([z.string(), z.union([z.number(), z.literal('stopped')])])),
  /** For each stopped broker, the offset at which its commit log ended in the last poll before the stop. */
  logEnds: z.array(z.tuple([z.string(), z.number()])),
});

export type StoredPosition = z.infer<typeof position>;

const rollback = z.strictObject({
  /**
   * The steps to undo, in order. `isCertain` is false if it is unknown whether a step was run, because that may have
   * happened while `follow` was not running.
   */
  entries: z.array(
    z.strictObject({ number: z.number().int().min(1), servers: z.array(z.string()), isCertain: z.boolean() }),
  ),
  /** How many of the rollback moves that are derived from `entries` are done. */
  done: z.number().int().min(0),
  /** The titles of the moves that `follow` has gone past, although it could neither see nor ask about them. */
  unseen: z.array(z.string()).optional(),
  /** The state of each broker just before it was stopped to roll back `step`. */
  brokers: z.array(
    z.strictObject({
      name: z.string(),
      step: z.number().int(),
      bootMs: z.number().nullable(),
      logEnd: z.number().nullable(),
    }),
  ),
});

export type RollbackProgress = z.infer<typeof rollback>;

const progressFile = z.strictObject({
  version: z.literal(1),
  /** The number of consecutive complete steps at the start of the runbook. */
  done: z.number().int().min(0),
  /**
   * The number of a step after `done` that was run, but whose postconditions do not hold yet. It is used only in files
   * without `position`.
   */
  executed: z.number().int().optional(),
  /** The detailed state of each step. If it is absent, exactly the steps up to `done` are complete. */
  position: position.optional(),
  /**
   * When each step was shown (`offeredMs`), was seen to have been run (`typedMs`), and was complete (`heldMs`), in
   * milliseconds since the epoch.
   */
  times: z.array(
    z.strictObject({
      number: z.number().int(),
      offeredMs: z.number().optional(),
      typedMs: z.number(),
      heldMs: z.number(),
    }),
  ),
  baseline: baseline.optional(),
  /** The steps that `follow` could neither see nor ask about when it stopped. `--done` with the last confirms them. */
  unconfirmed: z.array(z.strictObject({ number: z.number().int(), servers: z.array(z.string()) })).optional(),
  /** The progress of the rollback; present only while `follow` guides one. */
  rollback: rollback.optional(),
  /** The steps that were complete when a rollback or `--done` reset the position. Not all of them have `times`. */
  formerSteps: z.array(z.number().int()).optional(),
  /** The completed moves of all rollbacks that `follow` has guided, in order. */
  undone: z
    .array(
      z.strictObject({
        atMs: z.number(),
        title: z.string(),
        servers: z.array(z.string()),
        hosts: z.array(z.string().nullable()),
        commands: z.array(z.string()),
      }),
    )
    .optional(),
  /** Deviations from the runbook. */
  events: z.array(z.strictObject({ atMs: z.number(), text: z.string() })),
});

export type UpgradeProgress = z.infer<typeof progressFile>;

export const initialProgress: UpgradeProgress = { version: 1, done: 0, times: [], events: [] };

/**
 * Returns the progress as the option `--done` sets it: the steps up to `done` are complete, and nothing is known about
 * later ones. If `follow` has asked for this number, only the steps that it asked about change, and no check is skipped.
 */
export function progressWithDoneSteps(progress: UpgradeProgress, done: number): UpgradeProgress {
  const { unconfirmed = [], position: stored } = progress;
  if (stored !== undefined && unconfirmed.at(-1)?.number === done && progress.rollback === undefined) {
    const confirm = (step: StoredPosition['steps'][number]) => {
      const servers = unconfirmed.find(({ number }) => number === step.number)?.servers ?? [];
      return { ...step, ran: [...step.ran, ...servers], missed: step.missed.filter((name) => !servers.includes(name)) };
    };
    return { ...progress, unconfirmed: undefined, position: { ...stored, steps: stored.steps.map(confirm) } };
  }
  const formerSteps = [...new Set([...(progress.formerSteps ?? []), ...completeSteps(progress)])];
  const forgotten = { executed: undefined, position: undefined, rollback: undefined, unconfirmed: undefined };
  return { ...progress, ...forgotten, done, formerSteps };
}

export function completeSteps({ done, position: stored }: UpgradeProgress): Set<number> {
  const later = stored?.steps.flatMap(({ number, isComplete }) => (isComplete ? number : [])) ?? [];
  return new Set([...Array.from({ length: done }, (_, i) => i + 1), ...later]);
}

const fileIn = (folder: string) => path.join(folder, 'progress.json');

/**
 * Reads `progress.json`, if it exists. Throws `SetupError` if it is damaged or belongs to another runbook.
 * @param steps the number of steps in the runbook
 */
export function readProgress(folder: string, steps: number): UpgradeProgress {
  const file = fileIn(folder);
  if (!existsSync(file)) return initialProgress;
  const read = progressFile.safeParse(readJsonOrNull(file));
  const undone = read.data?.rollback?.entries ?? [];
  if (read.success && read.data.done <= steps && undone.every(({ number }) => number <= steps)) return read.data;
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
