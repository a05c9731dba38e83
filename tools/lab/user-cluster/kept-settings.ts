// Selects the user's settings that a lab cluster keeps. A free-text value can be an address, path, class or secret,
// through which the lab could reach the user's servers or files. Such values are omitted by type, because a list of
// keys would miss those of new releases.
import { SetupError } from '../../base/errors.ts';
import type { Settings } from '../../base/input/settings-file.ts';
import type { ConfFile } from '../../model/deployment/conf-file.ts';
import { keepAllMessagesSettings } from '../settings/keep-all-messages.ts';
import type { Role } from '../settings/role.ts';
import { isKeyOfRole } from '../settings/server-keys.ts';

const harmlessText = new Set(['controllerType', 'storeType', 'configManagerVersion', 'messageDelayLevel']);

/** Keys for what the lab always assigns itself: ports, roles, names, addresses and folders. */
const assigned =
  /Port$|^(brokerId|brokerRole|enableControllerMode|enableDLegerCommitLog|enableControllerInNamesrv|brokerName|brokerClusterName|brokerIP\d|bindAddress|namesrvAddr|controllerAddr|rocketmqHome)$|^(storePath|controllerDLeger|dLeger(Group|Peers|SelfId)|jRaft(GroupId|ServerId|InitConf|ControllerRPCAddr))|(Store|Config)Path$/;

/** Keys that make a server contact other machines, need files of the user's, fill the disk, or lock out the lab's consumers. */
const unsuitable =
  /^(fetch\w+By(DnsLookup|AddressServer)|metric.*|useTLS|migrateAuthFromV1Enabled|mapp?edFileSize.*|warmMapedFileEnable|autoCreateSubscriptionGroup|startAcceptSendRequestTimeStamp)$/;

export interface KeptSettings {
  readonly config: Settings;
  /** The keys that are left out, other than those that the lab always assigns. */
  readonly omitted: readonly string[];
}

/** The values are those that the release would read. Throws `SetupError` if one is known only when the server starts. */
export function keptSettings(file: ConfFile, role: Role): KeptSettings {
  const keys = [...new Set(file.facts.pairs.map(({ key }) => key))].filter((key) => !assigned.test(key));
  const isKept = (key: string) => isKeyOfRole(role, key) && isHarmlessKey(key, file.keys.get(key)?.spec.kind);
  for (const key of keys.filter(isKept)) assertResolved(file, key);
  const kept = keys.filter((key) => isKept(key) && file.given(key) !== undefined);
  return {
    config: Object.fromEntries(kept.map((key) => [key, file.text(key)])),
    // Report only known RocketMQ keys, because any other text in the file could be a secret.
    omitted: keys.filter((key) => file.keys.has(key) && !kept.includes(key)),
  };
}

/** @param kind the type of its value, if RocketMQ has the key */
export function isHarmlessKey(key: string, kind: string | undefined): boolean {
  if (kind === undefined || assigned.test(key) || unsuitable.test(key) || Object.hasOwn(keepAllMessagesSettings, key))
    return false;
  return kind !== 'string' || harmlessText.has(key);
}

export function assertResolved(file: ConfFile, key: string): void {
  if (!file.isUnresolved(key)) return;
  const { path, line } = file.place(key);
  throw new SetupError(
    `${path}:${line} ${key} gets its value when the server starts. Write the value into a copy of the file.`,
  );
}
