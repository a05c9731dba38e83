import type { Clock } from '../../base/clock.ts';
import type { Release } from '../../base/release.ts';
import { type DataVersion, dataVersionFields, sameDataVersion } from '../../remoting/bodies/data-version.ts';

/** The DataVersion of one of the broker's tables. A slave copies a table when the versions differ. */
export class TableVersion implements DataVersion {
  counter = 0;
  /** Master epoch in controller mode, otherwise 0. */
  stateVersion = 0;
  timestamp: number;
  readonly #clock: Clock;

  constructor(clock: Clock) {
    this.#clock = clock;
    this.timestamp = clock.nowMs();
  }

  next(stateVersion = this.stateVersion): void {
    this.counter += 1;
    this.stateVersion = stateVersion;
    this.timestamp = this.#clock.nowMs();
  }

  assign({ counter, stateVersion, timestamp }: DataVersion): void {
    this.counter = counter;
    this.stateVersion = stateVersion;
    this.timestamp = timestamp;
  }

  copy(): DataVersion {
    const { counter, stateVersion, timestamp } = this;
    return { counter, stateVersion, timestamp };
  }

  equals(other: DataVersion): boolean {
    return sameDataVersion(this, other);
  }

  fields(release: Release): object {
    return dataVersionFields(this, release);
  }
}
