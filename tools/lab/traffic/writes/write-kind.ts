import type { Settings } from '../../../base/input/settings-file.ts';

/** A kind of request that makes a broker append to its commit log. */
export interface WriteKind {
  readonly needsRelease5?: true;
  /** Returns the broker's setting, as `key=value`, with which the request cannot be used. */
  readonly unusableWith?: (broker: Settings) => string | undefined;
}
