// Identifies the paths that hold a server's data. If such a path is changed or deleted, the server starts with no data.
import type { ConfFile } from './conf-file.ts';

/**
 * Matches the name of a setting that holds a data path, in a configuration key or in a line of a script. It also
 * matches `user.home`, where the data is by default.
 */
const dataKey = /\b(\w*[sS]tore(File)?[pP]ath\w*|kvConfigPath|authConfigPath|storeCheckpoint|abortFile)\b|user\.home/;

export const mentionsDataPathKey = (text: string): boolean => dataKey.test(text);

/** The setting that names a server's store. A NameServer has a store only for its embedded controller. */
export function storeFolderKey(role: 'namesrv' | 'controller' | 'broker'): 'storePathRootDir' | 'controllerStorePath' {
  return role === 'broker' ? 'storePathRootDir' : 'controllerStorePath';
}

/** The settings that can place a part of a broker's store outside the store's root folder. */
export const storePartKeys = [
  'storePathCommitLog',
  'storePathDLedgerCommitLog',
  'storePathEpochFile',
  'storePathBrokerIdentity',
] as const;

/** Splits the value of a setting into its comma-separated paths. A commit log can have several paths. */
export function splitPathList(value = ''): string[] {
  return value
    .split(',')
    .map((path) => path.trim())
    .filter((path) => path !== '');
}

/** The files and folders that a configuration names for its data, as they are written. */
export function dataPathsOf({ facts }: ConfFile): string[] {
  return facts.pairs.flatMap(({ key, value }) => (mentionsDataPathKey(key) ? splitPathList(value) : []));
}
