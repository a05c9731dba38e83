import { unsupportedBrokerSettings } from '../../../reference-impl/config/not-built.ts';
import type { Target } from './target.ts';

export interface RefusedSetting {
  readonly key: string;
  readonly value: string;
  /** Why the setting is refused, worded to follow the setting in a sentence. */
  readonly why: string;
}

/**
 * Returns the broker settings with which a target refuses to start. Only the reference server is checked.
 * @param valueOf returns a key's value as the release reads it
 */
export function refusedSettings(target: Target, valueOf: (key: string) => string): RefusedSetting[] {
  if (!target.isReference) return [];
  return unsupportedBrokerSettings(target.release, valueOf).map(({ key, value, why }) => ({
    key,
    value,
    why: `The reference server does not start with this setting: ${why}`,
  }));
}
