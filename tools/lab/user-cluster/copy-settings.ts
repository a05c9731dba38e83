// Copies a user's configuration file for a server on this machine. Scenarios, campaigns and rehearsals all use this
// module. The changes that they report are computed by comparing the file with its copy, so that no copying rule can
// drop a line unnoticed.
import type { Settings } from '../../base/input/settings-file.ts';
import type { ConfFile } from '../../model/deployment/conf-file.ts';
import { keepAllMessagesSettings } from '../settings/keep-all-messages.ts';

export interface SettingChange {
  readonly key: string;
  /** The line in the user's file; null for an added key. */
  readonly line: number | null;
  readonly from: string | null;
  /** The value in the copy, or the `leftOut` marker if the copy lacks the key. */
  readonly to: string;
}

const leftOut = '(left out)';

/**
 * Settings that isolate a copied server: with these values it looks up none of the user's servers, reports to no
 * monitoring, and deletes no message.
 */
const isolating: Readonly<Record<string, string>> = {
  fetchControllerAddrByDnsLookup: 'false',
  fetchNameSrvAddrByDnsLookup: 'false',
  fetchNamesrvAddrByAddressServer: 'false',
  metricsExporterType: 'DISABLE',
  metricsGrpcExporterTarget: '',
  ...keepAllMessagesSettings,
};

export const isIsolationKey = (key: string): boolean => Object.hasOwn(isolating, key);

/**
 * Returns the settings for a local copy of a user's configuration file.
 * @param localValue returns a line's value with the addresses and folders of the local cluster, or null to leave the
 * line out
 */
export function copySettings(
  file: ConfFile,
  localValue: (key: string, value: string) => string | null,
): Record<string, string> {
  return Object.fromEntries(
    effectiveLines(file).flatMap(({ key, value }) => {
      // The copy runs from the lab's installation.
      if (key === 'rocketmqHome') return [];
      const copied = isIsolationKey(key) ? isolating[key]! : localValue(key, value);
      return copied === null ? [] : [[key, copied]];
    }),
  );
}

/** How a copy differs from the file: its changed and missing lines in the file's order, and then the added keys. */
export function settingChangesInCopy(file: ConfFile, copy: Settings): SettingChange[] {
  const lines = effectiveLines(file);
  const changed = lines.flatMap(({ key, value, line }) => {
    const to = Object.hasOwn(copy, key) ? String(copy[key]) : leftOut;
    const isSame = to === value || (file.keys.has(key) && to === file.text(key));
    return isSame ? [] : [{ key, line, from: value, to }];
  });
  const added = Object.keys(copy).filter((key) => lines.every((line) => line.key !== key));
  return [...changed, ...added.map((key) => ({ key, line: null, from: null, to: String(copy[key]) }))];
}

/** Returns one line for each key. If a key has several lines, RocketMQ reads the last. */
function effectiveLines({ facts }: ConfFile): ConfFile['facts']['pairs'] {
  return [...new Map(facts.pairs.map((pair) => [pair.key, pair])).values()];
}
