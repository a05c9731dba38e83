// Unit of a DLedger index file, 32 bytes, big-endian:  0 magic = 1 i32 | 4 pos i64 | 12 size i32 | 16 index i64 | 24 term i64
import { closeSync, globSync, openSync, readSync } from 'node:fs';
import path from 'node:path';
import { readInt64, viewOf } from '../../../reference-impl/base/bytes.ts';
import { type Violation, violationsOf } from '../check/ledger.ts';
import { ConditionFailure } from '../../base/errors.ts';
import { until } from '../../base/waiting/until.ts';
import { segmentFiles } from '../traffic/commit-log.ts';
import type { Trial } from '../trial/trial.ts';

const unitBytes = 32;
const unitMagic = 1;
/** Units that are read at a time. */
const unitsRead = 4_096;

/** Controllers that run and do not come to the end of the log that others of their group have: one more is lost, and nobody is elected. */
export async function laggingControllers(trial: Trial): Promise<Violation[]> {
  const { cluster } = trial;
  if (cluster.links.some(({ fault }) => fault !== 'none')) return [];
  const look = () =>
    cluster.running('controller').map((server) => {
      const { controllerStorePath, controllerDLegerGroup: group = null } = cluster.configOf(server);
      const lastIndex = lastIndexIn(path.join(String(controllerStorePath), 'dledger-*', 'index'));
      return { controller: server.name, group, lastIndex };
    });
  let seen = look();
  const areEqual = (ends: typeof seen) =>
    ends.every(({ group, lastIndex }) => ends.every((one) => one.group !== group || one.lastIndex === lastIndex));
  try {
    await until('every controller has the same log', () => (seen = look()), areEqual, trial.within('switch'));
    return [];
  } catch (thrown) {
    if (!(thrown instanceof ConditionFailure)) throw thrown;
    return violationsOf('controller-log', seen, 'running controllers do not converge on the same log');
  }
}

/** Index of the last entry of a DLedger log, by its index files; -1 for an empty one. */
export function lastIndexIn(pattern: string): number {
  const files = globSync(pattern).flatMap((folder) => segmentFiles(folder));
  for (const { file, size } of files.reverse()) {
    const found = lastUnitIn(file, size);
    if (found !== null) return found;
  }
  return -1;
}

/** Files are longer than what is in them: the rest is zeros. */
function lastUnitIn(file: string, size: number): number | null {
  const descriptor = openSync(file, 'r');
  try {
    const view = viewOf(Buffer.alloc(unitsRead * unitBytes));
    let last: number | null = null;
    for (let position = 0; position < size; position += view.byteLength) {
      const read = readSync(descriptor, view, 0, view.byteLength, position);
      for (let at = 0; at + unitBytes <= read; at += unitBytes) {
        if (view.getInt32(at) !== unitMagic) return last;
        last = readInt64(view, at + 16);
      }
    }
    return last;
  } finally {
    closeSync(descriptor);
  }
}
