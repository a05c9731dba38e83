import type { Failpoint } from './failpoint.ts';
import type { LabProcess } from '../machine/processes.ts';

export const failpointOrders = ['hold', 'delay', 'fail'] as const;
export type FailpointOrder = (typeof failpointOrders)[number];

export const failpointDelayMs = 300;
/**
 * The added time per flush on a slow disk of the reference server. A new master flushes twice, and must send its next
 * heartbeat within
 * `controllerHeartBeatTimeoutMills`.
 */
export const slowFlushMs = 200;
/** How far the clock-jump fault moves a server's clock. This is longer than any timeout between servers. */
export const clockJumpMs = 60_000;

export const flushFailpointNames: readonly string[] = ['flush', 'raft-flush'];

/** A disk or clock fault that lasts until it is cleared. The fields say how to inject it into each kind of server. */
export interface DiskOrClockFault {
  /**
   * The reference server has the fault while this file exists and contains `value`. See
   * `reference-impl/base/lab-faults.ts`.
   */
  readonly own: { readonly file: string; readonly value: number };
  /** The failpoints that produce the fault in a real JVM, and the action (hold, delay or fail) to perform at them. */
  readonly java?: { readonly points: readonly string[]; readonly order: FailpointOrder };
  /**
   * The effect in the simulator, whose engine reads it with `Malfunctions.valueOf`. If several faults set the same
   * effect, the greatest value applies.
   */
  readonly simulated?: { readonly effect: string; readonly value: number };
  /** The error message for a Java server, if the fault has neither a `java` nor a `simulated` field. */
  readonly whyOnlyOwn?: string;
  /**
   * The time after its start at which a Java server can first notice the fault. This is set if the server notices it
   * only in a periodic check, at the first failpoint in `java.points`.
   */
  readonly firstNoticedMs?: number;
}

/**
 * Controls the failpoints, disk and clock of a process. Failpoint orders (hold, delay or fail) and disk or clock faults
 * stay in force across a restart. Activating one throws `Unsupported` if the process does not support it, and ending
 * one that is not active does nothing.
 */
export interface ProcessInternals {
  giveOrder(point: Failpoint, order: FailpointOrder): void;
  withdrawOrder(point: Failpoint, order: FailpointOrder): void;
  /** Whether the process has reached this failpoint since it was last activated. */
  hasReached(point: Failpoint): boolean;
  begin(malfunction: DiskOrClockFault): Promise<void> | void;
  end(malfunction: DiskOrClockFault): void;
  /**
   * Simulates a power loss: ends the process without closing its connections, and discards the data that has not
   * reached its disk.
   */
  losePower(process: Pick<LabProcess, 'silence'>): Promise<void>;
  /**
   * Flushes the broker identities, topics and epochs written so far, so that a simulated power loss cannot destroy
   * them.
   */
  syncSetup(): void;
}
