import path from 'node:path';
import type { Effects } from '../effects.ts';
import { type SiteMember, raftIdOf } from '../site.ts';
import type { StepContext } from './step-context.ts';
import { emptyStore, logFacts, type StoreContents, storeParts } from './store-contents.ts';

export function applyStoreEffects(member: SiteMember, step: StepContext): void {
  const { effects, state } = step;
  switch (effects.store) {
    case 'empties':
    case 'deletes files':
      return removeFiles(member, step);
    case 'copies':
      return copyStore(member, step);
    case 'backs up':
      return state.change(member, { backedUpAt: step.number });
    case 'renames backup':
      return state.change(member, { backedUpAt: null });
    case 'seeds':
      return seedStore(member, step);
    case 'converts':
      return state.change(member, { store: 'plain', isAligned: true });
    case 'reverts conversion':
      return state.change(member, { store: 'dledger' });
    case 'renames epochs':
      return takeFacts(member, [...storeParts.brokerIdentity!, ...storeParts.epochFileCheckpoint!], emptyStore, step);
    default:
  }
}

/** Whether a step removes a file from the stores of its members. */
export function removesStoreFile({ effects: { removedFiles } }: Pick<StepContext, 'effects'>, file: string): boolean {
  if (removedFiles === undefined) return false;
  return 'only' in removedFiles ? covers(removedFiles.only, file) : !covers(removedFiles.except, file);
}

/** Whether a step copies a file into the stores of its members. */
export function copiesStoreFile({ copy }: Effects, file: string): boolean {
  return copy !== undefined && (copy.only === undefined || covers(copy.only, file));
}

export function removesLog(step: StepContext, member: SiteMember): boolean {
  const isRaftLog = member.group === null || step.state.of(member).store === 'dledger';
  return removesStoreFile(step, isRaftLog ? `dledger-${raftIdOf(member) || 'n0'}/data` : 'commitlog/0');
}

/** The store that a step copies to a member. It is aligned only if it has all that the group's master has now. */
export function copiedStore(member: SiteMember, { effects, state, masters }: StepContext): StoreContents {
  const { from } = effects.copy!;
  const master = masters.get(member.replaces ?? member.group ?? '');
  if (from !== 'kept' && master !== undefined)
    return { ...state.of(master), isAligned: from === 'master' && state.isAligned(master) };
  const keptAt = state.of(member).backedUpAt ?? 0;
  const kept = state.history.after(keptAt, member);
  if (member.group === null) return kept;
  const { master: present, lastAppend } = state.group(member.group);
  return { ...kept, isAligned: lastAppend <= keptAt && (kept.isAligned || present === member) };
}

/** Whether one of the paths or patterns selects a file of a store, or a folder above it. */
function covers(patterns: readonly string[], file: string): boolean {
  const places = [file, path.dirname(file)];
  // The model does not know the names of a log's files, so a step that names one counts for all.
  const general = patterns.map((pattern) => pattern.replace(/^(commitlog)\/.+/, '$1'));
  return general.some((pattern) => places.some((place) => path.matchesGlob(place, pattern.replace(/\/$/, ''))));
}

function takeFacts(
  member: SiteMember,
  facts: readonly (keyof StoreContents)[],
  source: StoreContents,
  { state }: StepContext,
): void {
  state.change(member, Object.fromEntries(facts.map((fact) => [fact, source[fact]])));
}

function takeLog(member: SiteMember, source: StoreContents, step: StepContext): void {
  takeFacts(member, logFacts, source, step);
  const { state, members } = step;
  state.change(member, { behindSince: null, hasLostLog: !source.isAligned });
  if (source.isAligned || member.group === null || state.group(member.group).master !== member) return;
  // The master's log is gone, so treat a replica with an equal log, if there is one, as the group's master.
  const equal = state.site
    .replicas(member.group)
    .find((replica) => !members.includes(replica) && state.of(replica).isAligned);
  if (equal !== undefined) state.changeGroup(member.group, { master: equal });
}

function removeFiles(member: SiteMember, step: StepContext): void {
  const { state } = step;
  for (const [file, facts] of Object.entries(storeParts))
    if (removesStoreFile(step, file)) takeFacts(member, facts, emptyStore, step);
  if (!removesLog(step, member)) return;
  takeLog(member, emptyStore, step);
  const { site } = state;
  if (member.group === null && site.controllers.every((controller) => state.of(controller).store === 'empty'))
    for (const group of site.groups(false)) state.changeGroup(group, { isRecorded: false });
}

function copyStore(member: SiteMember, step: StepContext): void {
  const source = copiedStore(member, step);
  for (const [file, facts] of Object.entries(storeParts))
    if (copiesStoreFile(step.effects, file)) takeFacts(member, facts, source, step);
  if (copiesStoreFile(step.effects, 'commitlog/0')) takeLog(member, source, step);
}

/** The master keeps appending while it is copied, so the copy has the beginning of its log, but not the end. */
function seedStore(member: SiteMember, step: StepContext): void {
  const source = { ...step.state.of(step.state.group(member.group!).master), isAligned: false };
  takeFacts(member, storeParts.epochFileCheckpoint!, source, step);
  takeLog(member, source, step);
}
