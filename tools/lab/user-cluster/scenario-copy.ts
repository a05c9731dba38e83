// Copies a user's configuration file for a cluster whose addresses the lab assigns itself, so that it can break every
// link. The copied settings are stored with the run, and must therefore contain no secret.
import { SetupError } from '../../base/errors.ts';
import type { Settings } from '../../base/input/settings-file.ts';
import { isSecretKey, mentionsSecret } from '../../base/secrets.ts';
import { toPrintableLine } from '../../base/text/one-line.ts';
import type { ConfFile } from '../../model/deployment/conf-file.ts';
import { type Role, roles } from '../settings/role.ts';
import { isKeyOfRole, stripCustomKeyPrefix, customKeyPrefix } from '../settings/server-keys.ts';
import { settingChangesInCopy, copySettings, isIsolationKey } from './copy-settings.ts';

/** Matches the keys whose values the lab assigns itself: ports, names, addresses, folders and the mode. */
const assigned =
  /Port$|^(enableControllerMode|enableDLegerCommitLog|enableControllerInNamesrv|brokerName|brokerClusterName|brokerIP\d|bindAddress|namesrvAddr|controllerAddr|rocketmqHome)$|^(storePath|controllerDLeger|dLeger(Group|Peers|SelfId)|jRaft(GroupId|ServerId|InitConf|ControllerRPCAddr))|(Store|Config)Path$/;

/**
 * Matches the keys that the lab cannot use, because they need the user's certificates, fill the disk, lock out the
 * lab's clients, or move the master in conflict with a scenario.
 */
const unsuitable =
  /^(metric.*|useTLS|migrateAuthFromV1Enabled|mapp?edFileSize.*|warmMapedFileEnable|autoCreateSubscriptionGroup|startAcceptSendRequestTimeStamp|preferredLeaderId)$/;

/**
 * Matches the keys whose value may be an address, a path or a class. A string value is copied only if its key does not
 * match this, and the value matches `plainText`.
 */
const referringKey = /Addr|Host|Domain|Path|PlugIn|Provider|Strategy|Name$/;
const plainText = /^[\w ,;-]*$/;

/** The keys that necessarily differ between the replicas of a group. A start script often fills them in. */
export const perReplicaKeys: readonly string[] = ['brokerRole', 'brokerId'];

/**
 * Returns the settings of a user's file that a lab server can use, with the values that the release would read. Throws
 * `SetupError` if a needed value is known only when the server starts.
 */
export function copySettingsForScenario(file: ConfFile, role: Role): Record<string, string> {
  const copy = copySettings(file, (key, value) => {
    if (!isKeyOfRole(role, key)) return isForkSetting(key, value) ? value : null;
    const kind = file.keys.get(key)?.spec.kind;
    if (isAssignedByLab(file, key) || !canCopySetting(key, kind, '')) return null;
    if (file.isUnresolved(key) && (perReplicaKeys.includes(key) || (kind === 'string' && !decidingTexts.has(key))))
      return null;
    assertKeyResolved(file, key);
    return file.given(key) !== undefined && canCopySetting(key, kind, value) ? file.text(key) : null;
  });
  // Drop the isolation settings, because every server of the lab is isolated already.
  const keptSettings = Object.entries(copy).filter(([key]) => !isIsolationKey(key));
  return Object.fromEntries(
    keptSettings.map(([key, value]) => [isKeyOfRole(role, key) ? key : customKeyPrefix + key, value]),
  );
}

/**
 * The string settings whose values must be known. Without one of them, the lab would test a different kind of cluster.
 */
const decidingTexts = new Set(['controllerType', 'storeType', 'configManagerVersion', 'messageDelayLevel']);

/**
 * Returns true if a user's setting can be copied to a server of the lab.
 * @param kind the type of the value, or undefined if RocketMQ has no such key
 */
export function canCopySetting(key: string, kind: string | undefined, value: string): boolean {
  if (kind === undefined || assigned.test(key) || unsuitable.test(key) || isIsolationKey(key)) return false;
  return kind !== 'string' || (!isSecretKey(key) && !referringKey.test(key) && plainText.test(value));
}

/**
 * Returns the names of the settings in which the lab's servers differ from the user's files, other than those that the
 * lab assigns. A line without a RocketMQ key is identified by its file and line number, because its text could be a
 * secret.
 */
export function differingSettings(copies: readonly (readonly [file: ConfFile, copy: Settings])[]): string[] {
  const names = copies.flatMap(([file, copy]) => {
    const written = Object.fromEntries(Object.entries(copy).map(([key, value]) => [stripCustomKeyPrefix(key), value]));
    return settingChangesInCopy(file, written)
      .filter(
        ({ key, from, to }) =>
          !isAssignedByLab(file, key) && !(from === null && file.keys.has(key) && file.text(key) === to),
      )
      .map(({ key, line }) =>
        line === null || isRocketMqKey(key) ? key : toPrintableLine(`${file.place(key).path}:${line}`),
      );
  });
  return [...new Set(names)].sort();
}

const isRocketMqKey = (key: string) => roles.some((role) => isKeyOfRole(role, key));

/**
 * Returns true if the lab chooses the key's value. This includes `brokerId` with fixed roles, where the lab numbers the
 * replicas in the order of their configured ids.
 */
export function isAssignedByLab(file: ConfFile, key: string): boolean {
  if (key !== 'brokerId' || file.role !== 'broker') return assigned.test(key);
  return !file.flag('enableControllerMode') && !file.flag('enableDLegerCommitLog');
}

function isForkSetting(key: string, value: string): boolean {
  const isName = /^[a-z]+[A-Z]\w*$/.test(key) && !isRocketMqKey(key) && !assigned.test(key) && !mentionsSecret(key);
  return isName && /^(true|false|-?\d+)$/.test(value);
}

export function assertKeyResolved(file: ConfFile, key: string): void {
  if (!file.isUnresolved(key)) return;
  const { path, line } = file.place(key);
  throw new SetupError(
    `${path}:${line} ${key} gets its value when the server starts. Write the value into a copy of the file.`,
  );
}
