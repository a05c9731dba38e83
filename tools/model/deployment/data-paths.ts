// Which paths hold a server's data. Changing or deleting one makes the server start empty.
import type { ConfFile } from './conf-file.ts';

/** Finds the name of such a setting in a key, or in a line of a script. By default, the data is in `user.home`. */
const dataKey = /\b(\w*[sS]tore(File)?[pP]ath\w*|kvConfigPath|authConfigPath|storeCheckpoint|abortFile)\b|user\.home/;

export const namesDataKey = (text: string): boolean => dataKey.test(text);

/** The setting that names a server's store. A NameServer has a store only for its embedded controller. */
export function storeKeyOf(role: 'namesrv' | 'controller' | 'broker'): 'storePathRootDir' | 'controllerStorePath' {
  return role === 'broker' ? 'storePathRootDir' : 'controllerStorePath';
}

/** The settings that move a part of a broker's store out of its folder. */
export const storePartKeys = [
  'storePathCommitLog',
  'storePathDLedgerCommitLog',
  'storePathEpochFile',
  'storePathBrokerIdentity',
] as const;

/** The paths in the value of a setting. A commit log can have several. */
export function pathsIn(value = ''): string[] {
  return value
    .split(',')
    .map((path) => path.trim())
    .filter((path) => path !== '');
}

/** The files and folders that a configuration names for its data, as they are written. */
export function dataPathsOf({ facts }: ConfFile): string[] {
  return facts.pairs.flatMap(({ key, value }) => (namesDataKey(key) ? pathsIn(value) : []));
}
