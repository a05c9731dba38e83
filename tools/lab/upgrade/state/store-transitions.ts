import path from 'node:path';
import type { Effects } from '../effects.ts';
import { type SiteMember, raftIdOf } from '../site.ts';
import type { StepContext } from './step-context.ts';

export function applyStoreEffects(member: SiteMember, step: StepContext): void {
  const { effects, state } = step;
  switch (effects.store) {
    case 'empties':
    case 'deletes files':
      return removeFiles(member, step);
    case 'copies':
      return copyStore(member, step);
    case 'backs up':
      return state.change(member, { hasBackup: true });
    case 'renames backup':
      return state.change(member, { hasBackup: false });
    case 'seeds':
      return state.change(member, { store: 'plain', behindSince: null });
    case 'converts':
      return state.change(member, { store: 'plain', isAligned: true });
    case 'reverts conversion':
      return state.change(member, { store: 'dledger' });
    case 'renames epochs':
      return state.change(member, { hasOldRecords: false, hasEpochs: false });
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

/** Whether one of the paths or patterns selects a file of a store, or a folder above it. */
function covers(patterns: readonly string[], file: string): boolean {
  const places = [file, path.dirname(file)];
  return patterns.some((pattern) => places.some((place) => path.matchesGlob(place, pattern.replace(/\/$/, ''))));
}

function removeFiles(member: SiteMember, step: StepContext): void {
  const { state, members } = step;
  if (removesStoreFile(step, 'config/topics.json')) state.change(member, { hasTopics: false });
  if (removesStoreFile(step, 'epochFileCheckpoint')) state.change(member, { hasOldRecords: false, hasEpochs: false });
  if (!removesLog(step, member)) return;
  state.change(member, { store: 'empty', isAligned: false, behindSince: null, hasRecords: false });
  const { site } = state;
  if (member.group === null && site.controllers.every((controller) => state.of(controller).store === 'empty'))
    for (const group of site.groups(false)) state.changeGroup(group, { isRecorded: false });
  if (member.group === null || state.group(member.group).master !== member) return;
  // The master's log is gone, so treat a replica with an equal log, if there is one, as the group's master.
  const equal = site
    .replicas(member.group)
    .find((replica) => !members.includes(replica) && state.of(replica).isAligned);
  if (equal !== undefined) state.changeGroup(member.group, { master: equal });
}

function copyStore(member: SiteMember, { effects, state, masters }: StepContext): void {
  const { from } = effects.copy!;
  const master = masters.get(member.replaces ?? member.group ?? '');
  const source = from === 'kept' || master === undefined ? state.initialOf(member) : state.of(master);
  const { store, hasTopics, hasOldRecords, hasEpochs, hasRecords } = source;
  if (copiesStoreFile(effects, 'config/topics.json')) state.change(member, { hasTopics });
  if (copiesStoreFile(effects, 'commitlog/0'))
    state.change(member, {
      store,
      hasOldRecords,
      hasEpochs,
      hasRecords,
      isAligned: from === 'master',
      behindSince: null,
    });
}
