import path from 'node:path';
import type { Settings } from '../../../base/input/settings-file.ts';
import { fillPlaceholders, storePaths } from '../instructions/placeholders.ts';
import type { SiteMember } from '../site.ts';
import type { PlannedState } from './planned-state.ts';

/** Whether a broker's next start leaves out a folder in which it had its store or its commit log before the plan. */
export function readsOtherStore(member: SiteMember, state: PlannedState): boolean {
  const now = foldersOf(member, state.of(member).settings);
  return foldersOf(member, state.initialOf(member).settings).some((folder) => !now.includes(folder));
}

function foldersOf({ labels, storeFolder, settings: given }: SiteMember, settings: Settings): string[] {
  const store = labels.store ?? storeFolder ?? '';
  const root = String(settings.storePathRootDir ?? (given?.storePathRootDir === undefined ? store : '~/store')).trim();
  return [root, ...storePaths(root, settings).commitLog!.split(',')].map((folder) =>
    path.join(fillPlaceholders(folder, { store }), '.'),
  );
}
