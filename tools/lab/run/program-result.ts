// <evidence folder>/program.json holds a `ProgramResult`. It is written after the outage is measured, and again with the message counts.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';

/** The interruption of sending or consuming, from a failure to the end of the observation. */
export interface Interruption {
  /** The longest time without a message. */
  readonly stoppedMs: number;
  readonly hasResumed: boolean;
}

/** Counts of the messages that the program reported as acknowledged. */
export interface ProgramMessages {
  readonly acknowledged: number;
  /** Messages that the program gave up on. No other count includes them. */
  readonly failed: number;
  /** Messages that a broker answered with SEND_OK, but that the master does not have. */
  readonly lostByServer: number;
  /** The setting that allows all losses in `lostByServer`. Null if there are none, or if the settings forbid any of them. */
  readonly allowedBy: 'allAckInSyncStateSet' | 'enableElectUncleanMaster' | null;
  /** Messages that no broker answered with SEND_OK, and that the master does not have. */
  readonly unconfirmed: number;
  /** The part of `unconfirmed` that a broker answered with a status such as FLUSH_SLAVE_TIMEOUT. */
  readonly unreplicated: number;
  /** Messages that the master has, but that the program never processed. */
  readonly unprocessed: number;
  /** The part of `unprocessed` that was skipped because the consumer had read another message at the same queue offset. */
  readonly displaced: number;
  readonly duplicates: number;
  /** The part of `duplicates` that the master has stored more than once. */
  readonly storedTwice: number;
  /** Messages that were sent again before the failure, although a broker had answered SEND_OK. */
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
