// The files that controller mode adds to a store. Other modes neither read nor update them. If a group enters
// controller mode again with them, a slave truncates its log to the end of an old epoch, and deletes all of it if that
// has expired.

import { existsSync } from 'node:fs';
import { rename } from 'node:fs/promises';
import path from 'node:path';
import type { Settings } from '../../../base/input/settings-file.ts';
import type { SiteMember } from '../site.ts';

export const setAsideSuffix = '.rolled-back';

export interface ControllerModeFile {
  /**
   * True if the path comes from the broker's configuration. It is then absolute or relative to the broker's working
   * folder. Otherwise it is relative to the store.
   */
  readonly isConfigured: boolean;
  readonly file: string;
}

const kinds = [
  { key: 'storePathEpochFile', name: 'epochFileCheckpoint', suffixes: ['', '.bak'] },
  { key: 'storePathBrokerIdentity', name: 'brokerIdentity', suffixes: ['', '-temp'] },
];

export function leftoverStoreFiles(settings: Settings): ControllerModeFile[] {
  return kinds.flatMap(({ key, name, suffixes }) => {
    const given = String(settings[key] ?? '').trim();
    return suffixes.map((suffix) => ({ isConfigured: given !== '', file: (given || name) + suffix }));
  });
}

/** Renames the files that controller mode left in a broker's store, and returns how many there were. */
export async function setLeftoversAside({ prepared, storeFolder }: SiteMember): Promise<number> {
  const files = leftoverStoreFiles(prepared.config)
    .map(({ isConfigured, file }) => path.resolve(isConfigured ? prepared.folder : storeFolder!, file))
    .filter((file) => existsSync(file));
  for (const file of files) await rename(file, file + setAsideSuffix);
  return files.length;
}
