// The copy of a user's file for a cluster that the lab lays out itself, so that it can break every link. Its settings
// are stored with the run, and must therefore hold no secret.
import { SetupError } from '../../base/errors.ts';
import type { Settings } from '../../base/input/settings-file.ts';
import { isSecret, mentionsSecret } from '../../base/secrets.ts';
import { oneLine } from '../../base/text/one-line.ts';
import type { ConfFile } from '../../model/deployment/conf-file.ts';
import { type Role, roles } from '../settings/role.ts';
import { isKeyOfRole, keyInFile, ownKeyPrefix } from '../settings/server-keys.ts';
import { changesOf, copySettings, isIsolating } from './copy-settings.ts';

/** Ports, names, addresses, folders and the mode, for which the lab's cluster has equivalents. */
const assigned =
  /Port$|^(enableControllerMode|enableDLegerCommitLog|enableControllerInNamesrv|brokerName|brokerClusterName|brokerIP\d|bindAddress|namesrvAddr|controllerAddr|rocketmqHome)$|^(storePath|controllerDLeger|dLeger(Group|Peers|SelfId)|jRaft(GroupId|ServerId|InitConf|ControllerRPCAddr))|(Store|Config)Path$/;

/**
 * Keys that need the user's certificates, fill the disk, lock out the lab's clients, or move a master against a
 * scenario.
 */
const unsuitable =
  /^(metric.*|useTLS|migrateAuthFromV1Enabled|mapp?edFileSize.*|warmMapedFileEnable|autoCreateSubscriptionGroup|startAcceptSendRequestTimeStamp|preferredLeaderId)$/;

/** A text is kept only if neither its key nor its characters allow an address, a path or a class. */
const referringKey = /Addr|Host|Domain|Path|PlugIn|Provider|Strategy|Name$/;
const plainText = /^[\w ,;-]*$/;

/** The keys in which the replicas of a group differ by nature. A start script often fills them in. */
export const replicaKeys: readonly string[] = ['brokerRole', 'brokerId'];

/**
 * The values are those that the release would read. Throws `SetupError` if one is known only when the server starts.
 */
export function scenarioCopy(file: ConfFile, role: Role): Record<string, string> {
  const copy = copySettings(file, (key, value) => {
    if (!isKeyOfRole(role, key)) return isForkSetting(key, value) ? value : null;
    const kind = file.keys.get(key)?.spec.kind;
    if (isAssigned(file, key) || !canKeep(key, kind, '')) return null;
    if (file.isUnresolved(key) && (replicaKeys.includes(key) || (kind === 'string' && !decidingTexts.has(key))))
      return null;
    assertResolved(file, key);
    return file.given(key) !== undefined && canKeep(key, kind, value) ? file.text(key) : null;
  });
  // Every server of the lab is isolated already.
  const keptSettings = Object.entries(copy).filter(([key]) => !isIsolating(key));
  return Object.fromEntries(
    keptSettings.map(([key, value]) => [isKeyOfRole(role, key) ? key : ownKeyPrefix + key, value]),
  );
}

/** Without the value of one of these, the lab would test another kind of cluster. */
const decidingTexts = new Set(['controllerType', 'storeType', 'configManagerVersion', 'messageDelayLevel']);

/** @param kind the type of the value, if RocketMQ has the key */
export function canKeep(key: string, kind: string | undefined, value: string): boolean {
  if (kind === undefined || assigned.test(key) || unsuitable.test(key) || isIsolating(key)) return false;
  return kind !== 'string' || (!isSecret(key) && !referringKey.test(key) && plainText.test(value));
}

/**
 * Names the settings in which servers differ from their files, other than those that the lab assigns. A line without a
 * RocketMQ key is named by its place, because it could be a secret.
 */
export function differingSettings(copies: readonly (readonly [file: ConfFile, copy: Settings])[]): string[] {
  const names = copies.flatMap(([file, copy]) => {
    const written = Object.fromEntries(Object.entries(copy).map(([key, value]) => [keyInFile(key), value]));
    return changesOf(file, written)
      .filter(
        ({ key, from, to }) =>
          !isAssigned(file, key) && !(from === null && file.keys.has(key) && file.text(key) === to),
      )
      .map(({ key, line }) => (line === null || isRocketMqKey(key) ? key : oneLine(`${file.place(key).path}:${line}`)));
  });
  return [...new Set(names)].sort();
}

const isRocketMqKey = (key: string) => roles.some((role) => isKeyOfRole(role, key));

/** Whether the lab chooses the key's value. With fixed roles, it numbers the replicas in the order of their ids. */
export function isAssigned(file: ConfFile, key: string): boolean {
  if (key !== 'brokerId' || file.role !== 'broker') return assigned.test(key);
  return !file.flag('enableControllerMode') && !file.flag('enableDLegerCommitLog');
}

function isForkSetting(key: string, value: string): boolean {
  const isName = /^[a-z]+[A-Z]\w*$/.test(key) && !isRocketMqKey(key) && !assigned.test(key) && !mentionsSecret(key);
  return isName && /^(true|false|-?\d+)$/.test(value);
}

export function assertResolved(file: ConfFile, key: string): void {
  if (!file.isUnresolved(key)) return;
  const { path, line } = file.place(key);
  throw new SetupError(
    `${path}:${line} ${key} gets its value when the server starts. Write the value into a copy of the file.`,
  );
}
