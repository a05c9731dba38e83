import type { Failpoint } from './failpoint.ts';
import type { LabProcess } from '../machine/processes.ts';

export const failpointOrders = ['hold', 'delay', 'fail'] as const;
export type FailpointOrder = (typeof failpointOrders)[number];

export const failpointDelayMs = 300;
/**
 * The added time per flush on a slow disk of Switchlab's own server. A new master flushes twice, and must send its next heartbeat within
 * `controllerHeartBeatTimeoutMills`.
 */
export const slowFlushMs = 200;
/** Longer than any timeout between servers. */
export const clockJumpMs = 60_000;

/**
 * The failpoints, disk and clock of a process, as its host controls them. Orders and malfunctions outlast a restart. Beginning one throws
 * `Unsupported` if the process cannot have it, and ending one that is not in force does nothing.
 */
export interface Internals {
  giveOrder(point: Failpoint, order: FailpointOrder): void;
  withdrawOrder(point: Failpoint, order: FailpointOrder): void;
  /** Whether the process has obeyed the latest order at this point. */
  hasReached(point: Failpoint): boolean;
  /** @param malfunction a `Malfunction` of `faults.ts` */
  begin(malfunction: string): Promise<void> | void;
  end(malfunction: string): void;
  /** Ends the process in silence, and discards what has not reached its disk. */
  losePower(process: Pick<LabProcess, 'silence'>): Promise<void>;
  /** Protects the identities, topics and epochs so far from a power loss. */
  syncSetup(): void;
}
