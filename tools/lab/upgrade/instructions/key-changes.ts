import { maskedSettingValue } from '../../../base/secrets.ts';
import type { Settings } from '../../../base/input/settings-file.ts';
import type { ValueChange } from './reversed-changes.ts';
import { fillPlaceholders, type PlaceholderValues } from './placeholders.ts';
import type { Effects } from '../effects.ts';

/** A change to one key of a configuration file. Null means that the key is absent. */
export interface KeyChange extends ValueChange {
  readonly key: string;
}

/**
 * The configuration changes of an action. This includes `brokerPermission`, which brokers save themselves if their file
 * is writable.
 */
export function keyChanges(effects: Effects, before: Settings): KeyChange[] {
  return Object.entries(keysAfter(effects))
    .filter(([key, to]) => textOf(before[key]) !== to || (effects.files === 'sets' && key === 'brokerPermission'))
    .map(([key, to]) => ({ key, from: textOf(before[key])?.trim() ?? null, to }));
}

function keysAfter({ setKeys = {}, removedKeys = [], writes }: Effects): Readonly<Record<string, string | null>> {
  if (writes === 'forbids') return { brokerPermission: '4' };
  if (writes === 'allows') return { brokerPermission: '6' };
  return Object.fromEntries([
    ...Object.entries(setKeys).map(([key, value]) => [key, String(value)] as const),
    ...removedKeys.map((key) => [key, null] as const),
  ]);
}

export function applyKeyChanges(before: Settings, changes: readonly KeyChange[]): Settings {
  const keys = new Set(changes.map(({ key }) => key));
  const kept = Object.entries(before).filter(([key]) => !keys.has(key));
  return Object.fromEntries([
    ...kept,
    ...changes.flatMap(({ key, to }) => (to === null ? [] : [[key, to]])),
  ]) as Settings;
}

/** The net effect of consecutive changes. */
export function mergedChanges(changes: readonly KeyChange[]): KeyChange[] {
  return [...Map.groupBy(changes, ({ key }) => key)].map(([key, ofKey]) => ({
    key,
    from: ofKey[0]!.from,
    to: ofKey.at(-1)!.to,
  }));
}

/** The changes as shown to an operator, with placeholders filled in and secrets masked. */
export function changesForDisplay(changes: readonly KeyChange[], values: PlaceholderValues): KeyChange[] {
  const shown = (key: string, value: string | null) => {
    if (value === '{credentials}') return '{"accessKey":"…","secretKey":"…"}';
    return value === null ? null : maskedSettingValue(key, fillPlaceholders(value, values));
  };
  return changes.map(({ key, from, to }) => ({ key, from: shown(key, from), to: shown(key, to) }));
}

function textOf(value: Settings[string] | undefined): string | null {
  return value === undefined ? null : String(value);
}
