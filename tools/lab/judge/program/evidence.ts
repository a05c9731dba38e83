import type { ProgramEvents } from './program-history.ts';
import type { StoredCopy, ProgramTraffic } from './traffic.ts';
import type { BaseReading, GroupEvidence } from '../history/reading.ts';

export interface ProgramLimits {
  /**
   * The most duplicates allowed. If absent, the only violation is resending an acknowledged message before the failure.
   */
  duplicates?: number;
  outageMs?: number;
  queueOutageMs?: number;
}

/** Everything that the lab has observed of a user's program and its messages. */
export interface ProgramObservations {
  readonly events: ProgramEvents;
  readonly traffic: ProgramTraffic;
  /** Every stored copy of a message that the master returned. */
  readonly log: readonly StoredCopy[];
  /** The topics whose messages could not be read from the master. */
  readonly unread: readonly string[];
  /**
   * The observed period. The fault occurred at `faultMs`, and messages that were acknowledged after `endMs` are not
   * judged. `readMs` is when the lab began to read `log`.
   */
  readonly period: { readonly faultMs: number; readonly endMs: number; readonly readMs: number };
}

export interface ProgramEvidence extends ProgramObservations, BaseReading {
  readonly type: 'program-traffic';
  readonly group: GroupEvidence;
  /**
   * True if every replica has `allAckInSyncStateSet=true`, or the group has no controllers. Consumers then receive no
   * message that a failover could discard.
   */
  readonly waitsForAll: boolean;
  /** The machine was overloaded between `endMs` and `readMs`. */
  readonly wasOverloaded?: boolean;
  readonly limits: ProgramLimits;
}
