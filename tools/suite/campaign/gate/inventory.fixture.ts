import { deflateSync } from 'node:zlib';
import type { InventoryRow, SimulationRunTrace } from '../../../lab/host/simulated/inventory.ts';

/** An inventory from fingerprints by name. A name with a parenthesis is a method, and one without a dot a jar. */
export function inventoryOf(fingerprints: Readonly<Record<string, number>>): InventoryRow[] {
  return Object.entries(fingerprints).map(([name, fingerprint]) => ({
    kind: name.includes('(') ? 'method' : name.includes('.') ? 'class' : 'files',
    name,
    fingerprint: String(fingerprint),
  }));
}

/** @param counts for each row of the inventory */
export function traceOf(counts: readonly number[], digest = ''): SimulationRunTrace {
  return { digest, executed: deflateSync(Uint8Array.from(counts)).toString('base64') };
}
