// <evidence folder>/program.json: a `ProgramResult`. It is written when the outage has been measured, and again with the messages.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';

/** How sending or consuming fared between a failure and the end of the observation. */
export interface Interruption {
  /** The longest time without a message. */
  readonly stoppedMs: number;
  readonly hasResumed: boolean;
}

/** Counts of the messages that the program reported as acknowledged. */
export interface ProgramMessages {
  readonly acknowledged: number;
  /** A broker answered SEND_OK, and the master does not have them. */
  readonly lostByServer: number;
  /** The setting that allows all of those losses. Null if there are none, or if the settings forbid one. */
  readonly allowedBy: 'allAckInSyncStateSet' | 'enableElectUncleanMaster' | null;
  /** No broker answered SEND_OK, and the master does not have them. */
  readonly unconfirmed: number;
  /** Of those, how many a broker answered with a status such as FLUSH_SLAVE_TIMEOUT. */
  readonly unreplicated: number;
  /** The master has them, and the program never processed them. */
  readonly unprocessed: number;
  /** Of those, how many have a queue offset that the former master had used for a message that is gone. */
  readonly displaced: number;
  readonly duplicates: number;
  /** Of those, how many the master has more than once. */
  readonly storedTwice: number;
  /** How many were sent again before the failure, although a broker had answered SEND_OK. */
  readonly resent: number;
}

export interface ProgramResult {
  readonly watchedMs: number;
  readonly wasOverloaded: boolean;
  readonly sending: Interruption;
  /** Null if the program processed nothing before the failure. */
  readonly consuming: Interruption | null;
  readonly messages?: ProgramMessages;
}

const resultFile = 'program.json';

export function writeProgramResult(evidenceFolder: string, result: ProgramResult): void {
  writeFileSync(path.join(evidenceFolder, resultFile), `${JSON.stringify(result, null, 1)}\n`);
}

export function readProgramResult(evidenceFolder: string): ProgramResult | null {
  const file = path.join(evidenceFolder, resultFile);
  return existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as ProgramResult) : null;
}
