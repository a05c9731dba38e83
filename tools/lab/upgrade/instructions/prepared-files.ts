// Editing a file while its server is stopped prolongs the downtime, and invites mistakes. Where a command can make the
// changes, the preparation makes them in a copy on the host, and the step only installs that copy.

import type { PlanAction } from '../action.ts';

import { type SiteMember, operationsOf, roleModeOf } from '../site.ts';
import { type FileChange, type Instruction, type SettingsEdit, distinct, isFileChange } from './instruction.ts';
import { type KeyChange, mergedChanges } from './key-changes.ts';
import { type Effects, changedKeys } from '../effects.ts';
import { verbs } from '../verbs/verbs.ts';

interface Step {
  readonly number: number;
  readonly action: PlanAction;
  readonly effects: Effects;
  readonly members: readonly SiteMember[];
  readonly hand: readonly Instruction[];
  readonly rollback: { readonly hand: readonly Instruction[] } | null;
}

/** A change of a file in a step. */
interface Use {
  readonly step: Step;
  readonly host: string | null;
  readonly part: FileChange;
}

/**
 * Whether a command can make the changes: the path is known, and no value is masked, needs escaping, or may span lines.
 */
export function isPlainChange({ pathOnHost, within, changes, prepared }: SettingsEdit): boolean {
  // A rollback removes lines that a command has written.
  const isPlain = ({ key, from, to }: KeyChange) =>
    /^\w+=[\w.-]*=[\w.,:;/-]*$/.test(`${key}=${prepared === 'revert' ? '' : (from ?? '')}=${to ?? ''}`);
  return pathOnHost !== null && within === null && changes.every(isPlain);
}

/** Marks the changes that can be prepared, and their rollback. */
export function withPreparedFiles<S extends Step>(script: readonly S[]): S[] {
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

/** For each prepared file, all changes up to the step that installs its copy. */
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

function usesByFile(script: readonly Step[]): Use[][] {
  const uses = script.flatMap((step) =>
    step.hand.flatMap(({ host, parts }) => parts.filter(isFileChange).map((part) => ({ step, host, part }))),
  );
  return [...Map.groupBy(uses, ({ host, part }) => JSON.stringify([host, part.file])).values()];
}

/** One copy cannot stand for several different edits of a file. */
function isOneEdit(uses: readonly Use[]): boolean {
  const edits = distinct(
    uses.map(({ part }) => (part.kind === 'edit' && part.onHost !== undefined ? part.lines : null)),
  );
  return edits.length === 1 && edits[0] !== null;
}

/** The changes between a server's first stop and its start, if the content of its file is known until then. */
function preparedSettings(uses: readonly Use[], stepsOf: (member: SiteMember) => readonly Step[]): Use[] {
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
  const isPlain = ({ part }: Use) => part.kind === 'settings' && part.pathOnHost === pathOnHost && isPlainChange(part);
  // If an elected master differs from that of the rehearsal, its copy would lack the changes that only a master gets.
  const dependsOnRole =
    roleModeOf(member.settings ?? {}) === 'elected' && steps.some(({ members }) => members.length > 1);
  if (dependsOnRole || !steps.every(isKnown) || !earlier.every(isPlain)) return [];
  return earlier.filter(({ step, part }) => step.number > stop && part.kind === 'settings' && part.changes.length > 0);
}
