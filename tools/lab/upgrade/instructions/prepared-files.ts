// Editing a file while its server is stopped prolongs the downtime, and invites mistakes. Where a command can make the
// changes, the preparation makes them in a copy on the host, and the step only installs that copy.

import type { PlanAction } from '../action.ts';

import { type SiteMember, operationsOf } from '../site.ts';
import { type FileChange, type Instruction, type SettingsEdit, distinctByJson, isFileChange } from './instruction.ts';
import { type KeyChange, mergedChanges } from './key-changes.ts';
import { type Effects, changedKeys } from '../effects.ts';
import { verbs } from '../verbs/verbs.ts';
import { roleModeOf } from '../../cluster/cluster-server.ts';

interface Step {
  readonly number: number;
  readonly action: PlanAction;
  readonly effects: Effects;
  readonly members: readonly SiteMember[];
  readonly hand: readonly Instruction[];
  readonly rollback: { readonly hand: readonly Instruction[] } | null;
}

/** A change of a file in a step. */
interface StepFileChange {
  readonly step: Step;
  readonly host: string | null;
  readonly part: FileChange;
}

/**
 * Returns true if a command can make these changes. That requires a known path, and no value that is masked or needs
 * escaping.
 */
export function isScriptableChange({ pathOnHost, within, changes, prepared }: SettingsEdit): boolean {
  // In a rollback, `from` need not be checked, because a command wrote the lines that are removed.
  const isPlain = ({ key, from, to }: KeyChange) =>
    /^\w+(=[\w.,:;/-]*){2}$/.test(`${key}=${prepared === 'revert' ? '' : (from ?? '')}=${to ?? ''}`);
  return pathOnHost !== null && within === null && changes.every(isPlain);
}

/** Marks the file changes that can be prepared in a copy beforehand, and the matching changes in the rollbacks. */
export function markPreparableChanges<S extends Step>(script: readonly S[]): S[] {
  const visits = script.flatMap((step) => step.members.map((member) => ({ member, step })));
  const byMember = Map.groupBy(visits, ({ member }) => member);
  const stepsOf = (member: SiteMember) => byMember.get(member)!.map(({ step }) => step);
  const uses = usesByFile(script).flatMap((ofFile) => (isOneEdit(ofFile) ? ofFile : preparedSettings(ofFile, stepsOf)));
  const byStep = Map.groupBy(uses, ({ step }) => step);
  return script.map((step) => {
    const isPrepared = (host: string | null, { file }: FileChange) =>
      byStep.get(step)?.some((use) => use.host === host && use.part.file === file);
    const marked = (hand: readonly Instruction[], prepared: FileChange['prepared']) =>
      hand.map(({ host, parts }) => ({
        host,
        parts: parts.map((part) => (isFileChange(part) && isPrepared(host, part) ? { ...part, prepared } : part)),
      }));
    const rollback = step.rollback && { ...step.rollback, hand: marked(step.rollback.hand, 'revert') };
    return { ...step, hand: marked(step.hand, 'install'), rollback };
  });
}

/**
 * Returns the file copies that the preparation writes. Each has all changes to its file, up to the step that installs
 * the copy.
 */
export function preparedCopiesOf(script: readonly Step[]): { host: string | null; of: FileChange }[] {
  return usesByFile(script).flatMap((uses) => {
    const included = uses.slice(0, uses.findLastIndex(({ part }) => part.prepared === 'install') + 1);
    if (included.length === 0) return [];
    const {
      host,
      part: { prepared: _, ...part },
    } = included.at(-1)!;
    const changes = mergedChanges(included.flatMap((use) => (use.part.kind === 'settings' ? use.part.changes : [])));
    return { host, of: part.kind === 'edit' ? part : { ...part, changes } };
  });
}

function usesByFile(script: readonly Step[]): StepFileChange[][] {
  const uses = script.flatMap((step) =>
    step.hand.flatMap(({ host, parts }) => parts.filter(isFileChange).map((part) => ({ step, host, part }))),
  );
  return [...Map.groupBy(uses, ({ host, part }) => JSON.stringify([host, part.file])).values()];
}

/**
 * Returns true if all of these changes are the same edit, and a command can make it. One prepared copy cannot hold
 * several different edits of a file.
 */
function isOneEdit(uses: readonly StepFileChange[]): boolean {
  const edits = distinctByJson(
    uses.map(({ part }) => (part.kind === 'edit' && part.onHost !== undefined ? part.lines : null)),
  );
  return edits.length === 1 && edits[0] !== null;
}

/**
 * Returns the settings changes that can be prepared: those between a server's first stop and its start, provided that
 * the content of its file is known up to that point.
 */
function preparedSettings(
  uses: readonly StepFileChange[],
  stepsOf: (member: SiteMember) => readonly Step[],
): StepFileChange[] {
  const {
    step: first,
    host,
    part: { file },
  } = uses[0]!;
  const member = first.members.find(
    (member) => operationsOf(member).host === host && operationsOf(member).conf(false).file === file,
  );
  if (member === undefined || operationsOf(member).sharesConf) return [];
  const steps = stepsOf(member);
  const stop = steps.find(({ effects }) => effects.process === 'stops')?.number;
  const start = steps.find(({ effects }) => effects.process === 'starts')?.number;
  if (stop === undefined || start === undefined) return [];
  const { pathOnHost } = operationsOf(member).conf(false);
  const earlier = uses.filter(({ step }) => step.number < start);
  const isKnown = ({ number, action, effects }: Step) =>
    number >= start ||
    (changedKeys(effects).length > 0
      ? earlier.some(({ step }) => step.number === number)
      : verbs[action.verb].hasKnownEdits);
  const isPlain = ({ part }: StepFileChange) =>
    part.kind === 'settings' && part.pathOnHost === pathOnHost && isScriptableChange(part);
  // Prepare nothing if the changes can depend on the role. If a broker other than the rehearsal's master is elected,
  // its copy would lack the changes that only a master gets.
  const dependsOnRole =
    roleModeOf(member.settings ?? {}) === 'elected' && steps.some(({ members }) => members.length > 1);
  if (dependsOnRole || !steps.every(isKnown) || !earlier.every(isPlain)) return [];
  return earlier.filter(({ step, part }) => step.number > stop && part.kind === 'settings' && part.changes.length > 0);
}
