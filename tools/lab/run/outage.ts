// <evidence folder>/outage.json: an `Outage`. It is written when the outage has been measured, and again when losses have been counted.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { WriteRecord } from '../check/writes.ts';

export interface Outage {
  /** How long the writes were observed after the fault. */
  readonly watchedMs: number;
  /** Whether this machine was overloaded meanwhile. Writes then stop, and servers time out, without any failure. */
  readonly wasOverloaded: boolean;
  /** One entry for each site that still has running servers or never had any. Without sites, one entry for all clients. */
  readonly clients: readonly (WriteRecord & { readonly site: string | null })[];
  /** Whether another replica became master. */
  readonly failedOver: boolean;
  /** Whether the master was stopped or replaced, and its settings let it acknowledge messages that a successor lacks. */
  readonly acknowledgesEarly: boolean;
  /** The number of acknowledged messages that no running replica has. Null if the logs cannot be read. */
  readonly stranded: number | null;
  /** Absent until the cluster has recovered and its messages have been read. */
  readonly messages?: { readonly acknowledged: number; readonly lost: number };
}

/** The name of the observation that an outage was measured on an overloaded machine. */
export const spoiledMeasurement = 'spoiled measurement';

const outageFile = 'outage.json';

export function writeOutage(evidenceFolder: string, outage: Outage): void {
  writeFileSync(path.join(evidenceFolder, outageFile), `${JSON.stringify(outage, null, 1)}\n`);
}

export function readOutage(evidenceFolder: string): Outage | null {
  const file = path.join(evidenceFolder, outageFile);
  return existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as Outage) : null;
}
