import { t } from '../../../base/text/language.ts';
import {
  type Instruction,
  type InstructionPart,
  type SettingsEdit,
  distinctByJson,
} from '../../../lab/upgrade/instructions/instruction.ts';
import { mergedChanges } from '../../../lab/upgrade/instructions/key-changes.ts';
import type { Runbook } from './runbook.ts';
import { groupConsecutive } from '../../../base/runs.ts';
import { editsFiles } from '../../../lab/upgrade/effects.ts';
import type { RunbookStep } from './runbook-steps.ts';

/**
 * An entry of the runbook: one step, or consecutive steps that only change the files of the same servers. The steps
 * keep their numbers, because `follow` refers to them.
 */
export interface RunbookEntry extends RunbookStep {
  readonly lastNumber: number;
}

export function groupStepsIntoEntries({ steps, outages }: Pick<Runbook, 'steps' | 'outages'>): RunbookEntry[] {
  const marked = new Set(outages.flatMap(({ stops, readsStop, resumes }) => [stops, readsStop, resumes]));
  const isMergeable = (step: RunbookStep) => isPlainEdit(step) && !marked.has(step.number);
  const continues = (run: readonly RunbookStep[], step: RunbookStep) => {
    const last = run.at(-1)!;
    const isNext = last.number + 1 === step.number && last.stage === step.stage && last.names === step.names;
    return isNext && isMergeable(last) && isMergeable(step) && step.before.length === 0;
  };
  return groupConsecutive(steps, continues).map((run) => (run.length === 1 ? single(run[0]!) : merged(run)));
}

/**
 * Whether a step only edits files and has nothing to announce or verify, so that it can be merged with its neighbors. A
 * change of settings that a command must publish remains a separate entry.
 */
function isPlainEdit({ effects, hand, after, rollbackAfter, rollbackDowntime, noReturn, harm }: RunbookStep): boolean {
  const isPublished =
    effects.release === undefined &&
    hand.some(({ parts }) => parts.some(({ kind }) => kind === 'command' || kind === 'shell'));
  const notices = [...after, ...rollbackAfter, noReturn, harm, rollbackDowntime.begins, rollbackDowntime.ends];
  return editsFiles(effects) && !isPublished && notices.every((notice) => notice === null);
}

function single(step: RunbookStep): RunbookEntry {
  return { ...step, lastNumber: step.number };
}

function merged(run: readonly RunbookStep[]): RunbookEntry {
  const first = run[0]!;
  const last = run.at(-1)!;
  const results = run.flatMap(({ rehearsed }) => rehearsed ?? []);
  return {
    ...first,
    lastNumber: last.number,
    title: t`Change the files of ${first.names}`,
    hand: mergeInstructionsByHost(run.flatMap(({ hand }) => hand)),
    rehearsed: results.length === 0 ? null : results.join('; '),
    rollbackTitle: t`Revert the files of ${first.names}`,
    rollbackTasks: run.toReversed().flatMap(({ rollbackTasks = [] }) => rollbackTasks),
    rollbackWaitsFor: last.rollbackWaitsFor,
    rollbackBefore: distinctByJson(run.flatMap(({ rollbackBefore }) => rollbackBefore)),
    rollback: mergeInstructionsByHost(run.toReversed().flatMap(({ rollback }) => rollback)),
  };
}

/** Merges instructions into one for each host, and merges their changes of settings into one for each file. */
export function mergeInstructionsByHost(hand: readonly Instruction[]): Instruction[] {
  return [...Map.groupBy(hand, ({ host }) => host)].map(([host, ofHost]) => {
    const all = ofHost.flatMap(({ parts }) => parts);
    const placeOf = ({ file, within, pathOnHost }: SettingsEdit) => JSON.stringify([file, within, pathOnHost]);
    const byFile = Map.groupBy(
      all.filter((part) => part.kind === 'settings'),
      placeOf,
    );
    const parts = all.flatMap((part): InstructionPart[] => {
      if (part.kind !== 'settings') return [part];
      const same = byFile.get(placeOf(part))!;
      const prepared = same.find((edit) => edit.prepared !== undefined)?.prepared;
      return same[0] === part
        ? [{ ...part, prepared, changes: mergedChanges(same.flatMap(({ changes }) => changes)) }]
        : [];
    });
    return { host, parts };
  });
}
