// The configuration keys that scenarios, topologies and profiles may set. A server ignores a key that it does not know, so a misspelled
// one would leave a test passing without its setting.
import { brokerFileKeys } from '../../../reference-impl/config/broker.ts';
import { controllerFileKeys } from '../../../reference-impl/config/controller.ts';
import { type KeyTable, releaseHasKey } from '../../../reference-impl/config/key-table.ts';
import { namesrvFileKeys } from '../../../reference-impl/config/namesrv.ts';
import { nearest } from '../../../reference-impl/config/nearest.ts';
import { ScenarioError } from '../../base/errors.ts';
import { type Settings, settings } from '../../base/input/settings-file.ts';
import { type Role, roles } from './role.ts';

/** Marks a key that RocketMQ lacks, such as one of a fork. It is written to the server's file without this prefix, and without a check. */
const ownKeyPrefix = '+';

const fileKeys: Record<Role, KeyTable> = {
  // A NameServer's file also configures its embedded controller.
  namesrv: { ...controllerFileKeys, ...namesrvFileKeys },
  controller: controllerFileKeys,
  broker: brokerFileKeys,
};

/** Why no release accepts this key for the role, with a suggestion. Null if the key is valid. */
export function whyUnknownKey(role: Role, key: string): string | null {
  const isKeyOf = (one: Role) => Object.hasOwn(fileKeys[one], key);
  if (key.startsWith(ownKeyPrefix) || isKeyOf(role)) return null;
  const other = roles.findLast(isKeyOf);
  const near = nearest(key, Object.keys(fileKeys[role]));
  const hint = other !== undefined ? ` It is a ${other} key.` : near === undefined ? '' : ` Did you mean ${near}?`;
  return `unknown ${role} key.${hint} To pass a key that RocketMQ does not have, write ${ownKeyPrefix}${key}.`;
}

export function assertKnownKeys(role: Role, given: Settings): void {
  for (const key of Object.keys(given)) {
    const why = whyUnknownKey(role, key);
    if (why !== null) throw new ScenarioError(`${key}: ${why}`);
  }
}

export function settingsSchemaOf(role: Role): typeof settings {
  return settings.superRefine((given, context) => {
    for (const key of Object.keys(given)) {
      const message = whyUnknownKey(role, key);
      if (message !== null) context.addIssue({ code: 'custom', path: [key], message });
    }
  });
}

export function keyInFile(key: string): string {
  return key.startsWith(ownKeyPrefix) ? key.slice(ownKeyPrefix.length) : key;
}

/** The settings as they are written for a server. One topology runs on old and new releases, so keys that its releases lack are omitted. */
export function settingsForFile(role: Role, releases: readonly string[], given: Settings): Settings {
  const isTaken = (key: string) =>
    key.startsWith(ownKeyPrefix) ||
    (Object.hasOwn(fileKeys[role], key) && releases.some((release) => releaseHasKey(fileKeys[role][key]!, release)));
  return Object.fromEntries(
    Object.entries(given).flatMap(([key, value]) => (isTaken(key) ? [[keyInFile(key), value]] : [])),
  );
}
