import type { Release } from '../base/release.ts';

/** A broker setting that requires an unimplemented feature and is unsafe to ignore. */
export interface UnsupportedSetting {
  readonly key: string;
  readonly value: string;
  readonly why: string;
}

/**
 * The reason given for settings that select another storage format. Ignoring them would make an existing store look
 * empty, and the broker would start a second log.
 */
const otherData = 'this broker does not read what is there';

interface Refusal {
  readonly key: string;
  readonly refuses: (value: string) => boolean;
  readonly why: string;
  readonly release?: Release;
}

const refusals: readonly Refusal[] = [
  {
    key: 'storeType',
    refuses: (value) => value.toLowerCase() === 'defaultrocksdb',
    why: otherData,
    release: 'new',
  },
  { key: 'configManagerVersion', refuses: (value) => value === 'v2', why: otherData, release: 'new' },
];

/**
 * Returns the settings that prevent the reference broker from starting.
 * @param valueOf returns the effective value of a key, including its default
 */
export function unsupportedBrokerSettings(release: Release, valueOf: (key: string) => string): UnsupportedSetting[] {
  return refusals
    .filter((refusal) => refusal.release === undefined || refusal.release === release)
    .map(({ key, refuses, why }) => ({ key, value: valueOf(key), why, refuses }))
    .filter(({ value, refuses }) => refuses(value))
    .map(({ key, value, why }) => ({ key, value, why }));
}
