// <evidence folder>/outage.json holds an `Outage`. It is written after the outage is measured, and again after losses
// are counted.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { ClientKind, ClientAvailability } from '../judge/invariants/client-kinds.ts';
import type { WriteAvailability } from '../judge/invariants/writes.ts';

export interface Outage {
  /** How long the writes were observed after the fault. */
  readonly watchedMs: number;
  /** Whether this machine was overloaded during the measurement. Overload alone can stop writes and cause timeouts. */
  readonly wasOverloaded: boolean;
  /** One entry for each site, except those whose servers are all down. Without sites, one entry for all clients. */
  readonly clients: readonly (WriteAvailability & { readonly site: string | null })[];
  /** Whether another replica became master. */
  readonly failedOver: boolean;
  /**
   * Whether the settings allowed a loss: the master was stopped or replaced, and could acknowledge unreplicated
   * messages.
   */
  readonly acknowledgesEarly: boolean;
  /** The number of acknowledged messages that no running replica has. Null if the logs cannot be read. */
  readonly stranded: number | null;
  /** Absent until the cluster has recovered and its messages have been read. */
  readonly messages?: { readonly acknowledged: number; readonly lost: number };
  /** The messages of the production workload, which `messages` does not include. */
  readonly workload?: readonly MessageKindCount[];
  /** Absent unless stock clients were measured. */
  readonly stockClients?: readonly ClientOutage[];
}

export interface MessageKindCount {
  readonly kind: string;
  readonly acknowledged: number;
  readonly lost: number;
}

export interface ClientOutage extends ClientAvailability {
  readonly kind: ClientKind;
  /** The client's results after the cluster has recovered. Absent until then. */
  readonly afterwards?: {
    readonly resumes: boolean;
    /** The number of the client's acknowledged messages that the masters lack. */
    readonly lost: number;
    /**
     * For a consumer, the number of stored messages that it has not received, although it has received later messages.
     */
    readonly skipped: number;
    readonly repeated: number;
  };
}

/** The name of the observation that marks an outage as measured on an overloaded machine. */
export const overloadedMeasurementNote = 'spoiled measurement';

const outageFile = 'outage.json';

export function writeOutage(evidenceFolder: string, outage: Outage): void {
  writeFileSync(path.join(evidenceFolder, outageFile), `${JSON.stringify(outage, null, 1)}\n`);
}

export function readOutage(evidenceFolder: string): Outage | null {
  const file = path.join(evidenceFolder, outageFile);
  return existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as Outage) : null;
}
