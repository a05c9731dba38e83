// Which paths hold a server's data. Changing or deleting one makes the server start empty.
import { ConfFile } from './conf-file.ts';

/** Finds the name of such a setting in a key, or in a line of a script. By default, the data is in `user.home`. */
const dataKey = /\b(\w*[sS]tore(File)?[pP]ath\w*|kvConfigPath|authConfigPath|storeCheckpoint|abortFile)\b|user\.home/;

export const namesDataKey = (text: string): boolean => dataKey.test(text);

/** The files and folders that a configuration names for its data, as they are written. */
export function dataPathsOf({ facts }: ConfFile): string[] {
  const values = facts.pairs.flatMap(({ key, value }) => (namesDataKey(key) ? value.split(',') : []));
  return values.map((value) => value.trim()).filter((value) => value !== '');
}
