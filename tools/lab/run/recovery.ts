import { writeFileSync } from 'node:fs';
import path from 'node:path';

export const recoveryFile = 'recovery.json';

/** How long a stock client took to recover from the loss of a master. Times are in ms from the start of the fault. */
export interface ClientRecovery {
  /** The client's name, such as `java:5.3.3` or `go`. */
  readonly client: string;
  readonly version: string;
  /** What happened to the master, such as `is killed`. */
  readonly fault: string;
  /** The time until another broker first acknowledged a send. */
  readonly sendMs: number;
  /** The time until a message stored by another broker was first delivered. */
  readonly deliveryMs: number;
  /**
   * The client's route polling interval, which limits how soon it can find a new master. Unknown for a user's program.
   */
  readonly routePollMs?: number;
}

export function writeRecovery(recovery: ClientRecovery, evidenceFolder: string): void {
  writeFileSync(path.join(evidenceFolder, recoveryFile), `${JSON.stringify(recovery, null, 1)}\n`);
}
