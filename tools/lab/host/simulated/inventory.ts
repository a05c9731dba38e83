// A build's inventory has one row on each line: kind, name and fingerprint, separated by tabs.
// `java/rewriter/Inventory.java` writes it.
//
//   class   package.Class                     what the class declares
//   method  package.Class.method(descriptor)  the method's flags and instructions
//   files   a jar, without its version        its resources, and its classes unless they are RocketMQ's or DLedger's
import { readFileSync } from 'node:fs';
import { inflateSync } from 'node:zlib';

export interface InventoryRow {
  readonly kind: 'class' | 'method' | 'files';
  readonly name: string;
  readonly fingerprint: string;
}

export function readInventory(file: string): InventoryRow[] {
  return readFileSync(file, 'utf8')
    .trimEnd()
    .split('\n')
    .map((line) => {
      const [kind, name, fingerprint] = line.split('\t');
      return { kind, name, fingerprint } as InventoryRow;
    });
}

/** The data that is kept from a simulation run in order to compare it with another run. */
export interface SimulationRunTrace {
  /** A hash of the run's history. */
  readonly digest: string;
  /** How often each method was executed, compressed. `executionCounts` decodes it. Empty if no server ran. */
  readonly executed: string;
}

/**
 * Returns, for each row of the inventory, how often the run entered that method, capped at 15. A class that the JVM had
 * loaded has a count of 1. So has a method that the JVM had run for a class initializer, even in an earlier run.
 */
export function executionCounts({ executed }: SimulationRunTrace): Uint8Array {
  return executed === '' ? new Uint8Array() : inflateSync(Buffer.from(executed, 'base64'));
}
