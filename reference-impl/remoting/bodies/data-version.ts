// Fields of `DataVersion`:  counter long | stateVersion long (release 5) | timestamp long
import type { Release } from '../../base/release.ts';
import { fieldsOf, numberField } from './fields.ts';

/** The version of a broker's topic table. Two versions are equal if all their fields are. */
export interface DataVersion {
  readonly counter: number;
  /** The master epoch in which the table changed. 0 outside controller mode and in release 4.9. */
  readonly stateVersion: number;
  /** Time of the last change, in ms since the epoch. */
  readonly timestamp: number;
}

/** Reads a `DataVersion`, or returns null if it is absent. Release 4.9 ignores `stateVersion`. */
export function readDataVersion(value: unknown, release: Release): DataVersion | null {
  if (value === null || value === undefined) return null;
  const fields = fieldsOf(value, 'DataVersion');
  return {
    counter: numberField(fields, 'counter', 0),
    stateVersion: release === 'old' ? 0 : numberField(fields, 'stateVersion', 0),
    timestamp: numberField(fields, 'timestamp', 0),
  };
}

export function dataVersionFields({ counter, stateVersion, timestamp }: DataVersion, release: Release): object {
  return release === 'old' ? { counter, timestamp } : { counter, stateVersion, timestamp };
}

export function sameDataVersion(a: DataVersion, b: DataVersion): boolean {
  return a.counter === b.counter && a.stateVersion === b.stateVersion && a.timestamp === b.timestamp;
}
