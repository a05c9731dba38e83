import { t } from '../../../base/text/language.ts';
import {
  type Instruction,
  type InstructionPart,
  type SettingsEdit,
  distinct,
} from '../../../lab/upgrade/instructions/instruction.ts';
import { mergedChanges } from '../../../lab/upgrade/instructions/key-changes.ts';
import type { Runbook } from './runbook.ts';
import { runsOf } from '../../../base/runs.ts';
import { editsFiles } from '../../../lab/upgrade/effects.ts';
import type { RunbookStep } from './runbook-steps.ts';

/**
 * One step, or consecutive steps that only change the files of the same servers. Steps keep their numbers for `follow`.
 */
export interface RunbookEntry extends RunbookStep {
  readonly lastNumber: number;
}

export function entriesOf({ steps, outages }: Pick<Runbook, 'steps' | 'outages'>): RunbookEntry[] {
  const marked = new Set(outages.flatMap(({ stops, readsStop, resumes }) => [stops, readsStop, resumes]));
  const isMergeable = (step: RunbookStep) => isPlainEdit(step) && !marked.has(step.number);
  const continues = (run: readonly RunbookStep[], step: RunbookStep) => {
    const last = run.at(-1)!;
    const isNext = last.number + 1 === step.number && last.stage === step.stage && last.names === step.names;
    return isNext && isMergeable(last) && isMergeable(step) && step.before.length === 0;
  };
  return runsOf(steps, continues).map((run) => (run.length === 1 ? single(run[0]!) : merged(run)));
}

/** Whether a step has nothing to announce or verify. Settings that a command publishes keep a step of their own. */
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
    hand: byHost(run.flatMap(({ hand }) => hand)),
    rehearsed: results.length === 0 ? null : results.join('; '),
    rollbackTitle: t`Revert the files of ${first.names}`,
    rollbackTasks: run.toReversed().flatMap(({ rollbackTasks = [] }) => rollbackTasks),
    rollbackWaitsFor: last.rollbackWaitsFor,
    rollbackBefore: distinct(run.flatMap(({ rollbackBefore }) => rollbackBefore)),
    rollback: byHost(run.toReversed().flatMap(({ rollback }) => rollback)),
  };
}

/** Returns one instruction per host, with one change of settings per file. */
export function byHost(hand: readonly Instruction[]): Instruction[] {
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
