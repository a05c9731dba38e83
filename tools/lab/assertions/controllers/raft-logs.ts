// Unit of a DLedger index file, 32 bytes, big-endian:  0 magic = 1 i32 | 4 pos i64 | 12 size i32 | 16 index i64 | 24 term i64
// The entry at `pos` in the data files has a header of 44 bytes, then the length of its body and the body.
import { createHash } from 'node:crypto';
import { closeSync, globSync, openSync, readSync } from 'node:fs';
import path from 'node:path';
import { readInt64, viewOf } from '../../../../reference-impl/base/bytes.ts';
import { type Violation, violationsOf } from '../../check/ledger.ts';
import { ConditionFailure, Inconclusive } from '../../../base/errors.ts';
import { until } from '../../../base/waiting/until.ts';
import type { PlannedServer } from '../../cluster/plan-servers.ts';
import { type SegmentFile, segmentFiles } from '../../traffic/commit-log.ts';
import type { Trial } from '../../trial/trial.ts';

const unitBytes = 32;
const unitMagic = 1;
const entryHeaderBytes = 44;
/** The number of index units read at a time. */
const unitsRead = 256;

export interface RaftEntry {
  readonly index: number;
  readonly term: number;
  /** The hash of the entry's body. */
  readonly digest: string;
}

/**
 * Finds running controllers of one group whose logs do not converge. A later leader would then decide from a different
 * history.
 */
export async function divergentControllers(trial: Trial): Promise<Violation[]> {
  const { cluster } = trial;
  const running = cluster.running('controller').filter((server) => cluster.configOf(server).controllerType !== 'jRaft');
  if (running.length === 0 || cluster.links.some(({ fault }) => fault !== 'none')) return [];
  const groups = [...Map.groupBy(running, (server) => cluster.configOf(server).controllerDLegerGroup).values()];
  let seen: object[] = [];
  const look = () => {
    const logs = groups.map((members) =>
      members.map((server) => ({ name: server.name, log: raftLogOf(trial, server) })),
    );
    const hasDecided = trial.isElected && trial.epochsSinceMs === 0;
    if (hasDecided && logs.flat().every(({ log }) => log.length === 0))
      throw new Inconclusive(
        'No controller has DLedger index files below its controllerStorePath. If the target keeps none, remove dledger-index-files from its capabilities.',
      );
    seen = logs.flatMap(([first, ...others]) =>
      others.flatMap(({ name, log }) => {
        const index = firstDifference(first!.log, log);
        return index === null ? [] : [{ controllers: `${first!.name} and ${name}`, differAtIndex: index }];
      }),
    );
    return seen;
  };
  try {
    await until('every controller has the same log', look, ({ length }) => length === 0, trial.within('switch'));
    return [];
  } catch (thrown) {
    if (!(thrown instanceof ConditionFailure)) throw thrown;
    return violationsOf('controller-log', seen, 'pairs of running controllers do not converge on the same log');
  }
}

/**
 * Returns the first index at which two logs differ or only one continues; null if they agree. The comparison starts at
 * the later of their first entries.
 */
export function firstDifference(one: readonly RaftEntry[], other: readonly RaftEntry[]): number | null {
  const begin = Math.max(one[0]?.index ?? 0, other[0]?.index ?? 0);
  const [a, b] = [one, other].map((log) => log.filter(({ index }) => index >= begin)) as [RaftEntry[], RaftEntry[]];
  const [shorter, longer] = a.length < b.length ? [a, b] : [b, a];
  return longer.find(({ term, digest }, i) => shorter[i]?.term !== term || shorter[i].digest !== digest)?.index ?? null;
}

export function raftLogOf({ cluster }: Trial, server: PlannedServer): RaftEntry[] {
  const [folder] = globSync(path.join(String(cluster.configOf(server).controllerStorePath), 'dledger-*'));
  return folder === undefined ? [] : readRaftLog(folder);
}

/** Reads a DLedger log, even while its controller is running. @param folder contains `index` and `data` */
export function readRaftLog(folder: string): RaftEntry[] {
  const filesIn = (name: string) => segmentFiles(...globSync(path.join(folder, name)));
  const data = filesIn('data');
  const entries: RaftEntry[] = [];
  for (const { position, size, index, term } of unitsIn(filesIn('index'))) {
    // A truncation leaves stale units in the file, after those of a later term.
    if (term < (entries.at(-1)?.term ?? 0)) break;
    const file = data.findLast(({ startOffset }) => startOffset <= position);
    const bytes = file === undefined ? Buffer.alloc(0) : readAt(file, position - file.startOffset, size);
    entries.push({ index, term, digest: createHash('sha256').update(bytes.subarray(entryHeaderBytes)).digest('hex') });
  }
  return entries;
}

/** Yields index units up to the first one without the magic number. Files are preallocated with zeros. */
function* unitsIn(files: readonly SegmentFile[]) {
  for (const file of files)
    for (let offset = 0; offset < file.size; offset += unitsRead * unitBytes) {
      const view = viewOf(readAt(file, offset, unitsRead * unitBytes));
      for (let at = 0; at + unitBytes <= view.byteLength; at += unitBytes) {
        if (view.getInt32(at) !== unitMagic) return;
        const [position, index, term] = [4, 16, 24].map((field) => readInt64(view, at + field)) as [
          number,
          number,
          number,
        ];
        yield { position, size: view.getInt32(at + 12), index, term };
      }
    }
}

function readAt({ file }: SegmentFile, position: number, length: number): Buffer {
  const descriptor = openSync(file, 'r');
  try {
    const bytes = Buffer.alloc(length);
    return bytes.subarray(0, readSync(descriptor, bytes, 0, length, position));
  } finally {
    closeSync(descriptor);
  }
}
