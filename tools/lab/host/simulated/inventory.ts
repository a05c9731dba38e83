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

/** What a run leaves behind to compare it with another. */
export interface RunTrace {
  /** Of the history. */
  readonly digest: string;
  /** Compressed, for `executionCounts`. Empty if no server ran. */
  readonly executed: string;
}

/**
 * For each row, how often the run entered the method, up to 15. A class that the JVM had loaded counts once, and so
 * does a method that it had run for a class initializer, even in an earlier run.
 */
export function executionCounts({ executed }: RunTrace): Uint8Array {
  return executed === '' ? new Uint8Array() : inflateSync(Buffer.from(executed, 'base64'));
}
