import { notBuilt } from '../../../reference-impl/config/not-built.ts';
import type { Target } from './target.ts';

/** A setting with which a broker does not serve the lab. */
export interface RefusedSetting {
  readonly key: string;
  readonly value: string;
  /** Completes a sentence that begins with the setting. */
  readonly why: string;
}

/** Settings with which brokers of a target do not serve the lab, as far as that is known. @param valueOf a key as its release reads it */
export function refusedSettings(target: Target, valueOf: (key: string) => string): RefusedSetting[] {
  if (!target.isReference) return [];
  return notBuilt(target.release, valueOf).map(({ key, value, why }) => ({
    key,
    value,
    why: `Switchlab's own server does not start with this setting: ${why}`,
  }));
}
