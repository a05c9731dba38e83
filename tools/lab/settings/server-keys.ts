// Validates the configuration keys in scenarios, topologies and profiles. A server ignores unknown keys, so a test with
// a misspelled key would pass without its setting. A key that resembles no real key is assumed to belong to a fork.
import { brokerFileKeys } from '../../../reference-impl/config/broker.ts';
import { controllerFileKeys } from '../../../reference-impl/config/controller.ts';
import { convertSettingValue } from '../../../reference-impl/config/convert.ts';
import { type KeyTable, releaseHasKey } from '../../../reference-impl/config/key-table.ts';
import { namesrvFileKeys } from '../../../reference-impl/config/namesrv.ts';
import { findClosestWord } from '../../../reference-impl/config/nearest.ts';
import { ScenarioError } from '../../base/errors.ts';
import { type Settings, settingsSchema } from '../../base/input/settings-file.ts';
import { escapeUnprintable } from '../../base/text/printable.ts';
import { whyKeyIsAssigned } from './assigned-keys.ts';
import { type Role, roles } from './role.ts';

/**
 * The prefix that marks a key that RocketMQ lacks, such as a key of a fork. The key is written to the server's file
 * without this prefix, and without a warning.
 */
export const customKeyPrefix = '+';

/** The largest edit distance from a real key at which an unknown key counts as a typo. */
const typoEditsMax = 3;

const warned = new Set<string>();

const fileKeys: Record<Role, KeyTable> = {
  // A NameServer's file also configures its embedded controller.
  namesrv: { ...controllerFileKeys, ...namesrvFileKeys },
  controller: controllerFileKeys,
  broker: brokerFileKeys,
};

export function isKeyOfRole(role: Role, key: string): boolean {
  return Object.hasOwn(fileKeys[role], key);
}

/**
 * Returns why a key is refused: it is a near miss of a real key, or belongs to another role. Otherwise returns null,
 * after a warning on standard error if RocketMQ does not have the key.
 */
export function whyKeyIsRefused(role: Role, key: string): string | null {
  if (key.startsWith(customKeyPrefix) || isKeyOfRole(role, key)) return null;
  const known = Object.keys(fileKeys[role]);
  const other = roles.findLast((role) => isKeyOfRole(role, key));
  const typo = findClosestWord(key, known, Math.min(typoEditsMax, Math.floor(key.length / 4)));
  if (other !== undefined || typo !== undefined) {
    const hint = other === undefined ? `Did you mean ${typo}?` : `It is a ${other} key.`;
    return `unknown ${role} key. ${hint} To pass a key that RocketMQ does not have, write ${customKeyPrefix}${key}.`;
  }
  const similar = findClosestWord(key, known);
  const hint = similar === undefined ? '' : ` Did you mean ${similar}?`;
  warnOnce(
    `Warning: no RocketMQ release has the ${role} key ${key}, so only a fork can use it.${hint} If it is intended, write ${customKeyPrefix}${key}.`,
  );
  return null;
}

/**
 * Returns why a value is refused, or null. A server silently replaces a value of the wrong type by the default, or by
 * false.
 */
function checkValue(role: Role, key: string, value: string): string | null {
  if (!isKeyOfRole(role, key)) return null;
  const spec = fileKeys[role][key]!;
  const isValid =
    spec.kind === 'boolean' ? /^(true|false)$/i.test(value) : convertSettingValue(spec, value, 'new') !== undefined;
  if (isValid) return null;
  const wanted =
    spec.kind === 'boolean' ? 'true or false' : (spec.words?.join(' or ') ?? `a number of type ${spec.kind}`);
  return `must be ${wanted}. To pass another value, write ${customKeyPrefix}${key}.`;
}

function warnOnce(text: string): void {
  if (!warned.has(text)) console.error(escapeUnprintable(text));
  warned.add(text);
}

export function assertKnownKeys(role: Role, given: Settings): void {
  for (const key of Object.keys(given)) {
    const why = whyKeyIsRefused(role, key);
    if (why !== null) throw new ScenarioError(`${key}: ${why}`);
  }
}

/** Like `assertKnownKeys`, and also checks the values. An empty value leaves a key unset. */
export function assertValidSettings(role: Role, given: Settings): void {
  assertKnownKeys(role, given);
  for (const [key, value] of Object.entries(given)) {
    const why = value === '' ? null : checkValue(role, key, String(value));
    if (why !== null) throw new ScenarioError(`${key} ${why}`);
  }
}

export function settingsSchemaOf(role: Role): typeof settingsSchema {
  return settingsSchema.superRefine((given, context) => {
    for (const [key, value] of Object.entries(given)) {
      const message =
        whyKeyIsAssigned(role, stripCustomKeyPrefix(key)) ??
        whyKeyIsRefused(role, key) ??
        checkValue(role, key, String(value));
      if (message !== null) context.addIssue({ code: 'custom', path: [key], message });
    }
  });
}

export function stripCustomKeyPrefix(key: string): string {
  return key.startsWith(customKeyPrefix) ? key.slice(customKeyPrefix.length) : key;
}

/**
 * Returns the settings to write to a server's configuration file. The same topology runs on old and new releases, so
 * keys that the server's releases lack are omitted.
 */
export function settingsForFile(role: Role, releases: readonly string[], given: Settings): Settings {
  const isTaken = (key: string) =>
    isKeyOfRole(role, key)
      ? releases.some((release) => releaseHasKey(fileKeys[role][key]!, release))
      : !roles.some((other) => isKeyOfRole(other, key));
  return Object.fromEntries(
    Object.entries(given).flatMap(([key, value]) => (isTaken(key) ? [[stripCustomKeyPrefix(key), value]] : [])),
  );
}
