import type { ProgramEvents } from './program-history.ts';
import type { Copy, Traffic } from './traffic.ts';
import type { BaseReading, GroupEvidence } from '../history/reading.ts';

export interface ProgramLimits {
  /**
   * The most duplicates allowed. If absent, the only violation is resending an acknowledged message before the failure.
   */
  duplicates?: number;
  outageMs?: number;
  queueOutageMs?: number;
}

/** What the lab has seen of a program and of its messages. */
export interface Observed {
  readonly events: ProgramEvents;
  readonly traffic: Traffic;
  /** Every copy that the master returned. */
  readonly log: readonly Copy[];
  /** The topics that the master did not return. */
  readonly unread: readonly string[];
  /** Messages that were acknowledged after `endMs` are not judged. `readMs`: when the lab began to read `log`. */
  readonly period: { readonly faultMs: number; readonly endMs: number; readonly readMs: number };
}

export interface ProgramEvidence extends Observed, BaseReading {
  readonly type: 'program-traffic';
  readonly group: GroupEvidence;
  /**
   * Every replica has `allAckInSyncStateSet=true`, or the group has no controllers. Consumers then get nothing that a
   * failover discards.
   */
  readonly waitsForAll: boolean;
  /** The machine was overloaded between `endMs` and `readMs`. */
  readonly wasOverloaded?: boolean;
  readonly limits: ProgramLimits;
}
