import type { Failpoint } from './failpoint.ts';
import type { LabProcess } from '../machine/processes.ts';

export const failpointOrders = ['hold', 'delay', 'fail'] as const;
export type FailpointOrder = (typeof failpointOrders)[number];

export const failpointDelayMs = 300;
/**
 * The added time per flush on a slow disk of Switchlab's own server. A new master flushes twice, and must send its next
 * heartbeat within
 * `controllerHeartBeatTimeoutMills`.
 */
export const slowFlushMs = 200;
/** Longer than any timeout between servers. */
export const clockJumpMs = 60_000;

export const flushPoints: readonly string[] = ['flush', 'raft-flush'];

/** A fault of a disk or clock that lasts until it is cleared, as each kind of server gets it. */
export interface Malfunction {
  /**
   * Switchlab's own server has it while this file exists and contains `value`: see `reference-impl/base/lab-faults.ts`.
   */
  readonly own: { readonly file: string; readonly value: number };
  /** The order to a real JVM's failpoints. */
  readonly java?: { readonly points: readonly string[]; readonly order: FailpointOrder };
  /**
   * The simulator's engine reads it with `Malfunctions.valueOf`. Of several values for one effect, the greatest
   * applies.
   */
  readonly simulated?: { readonly effect: string; readonly value: number };
  /** The refusal for a Java server, if it has neither `java` nor `simulated`. */
  readonly whyOnlyOwn?: string;
  /**
   * A Java server notices it only in a periodic check at the first of those points, which begins this long after its
   * start.
   */
  readonly firstNoticedMs?: number;
}

/**
 * The failpoints, disk and clock of a process, as its host controls them. Orders and malfunctions outlast a restart.
 * Beginning one throws `Unsupported` if the process cannot have it, and ending one that is not in force does nothing.
 */
export interface Internals {
  giveOrder(point: Failpoint, order: FailpointOrder): void;
  withdrawOrder(point: Failpoint, order: FailpointOrder): void;
  /** Whether the process has obeyed the latest order at this point. */
  hasReached(point: Failpoint): boolean;
  begin(malfunction: Malfunction): Promise<void> | void;
  end(malfunction: Malfunction): void;
  /** Ends the process in silence, and discards what has not reached its disk. */
  losePower(process: Pick<LabProcess, 'silence'>): Promise<void>;
  /** Protects the identities, topics and epochs so far from a power loss. */
  syncSetup(): void;
}
