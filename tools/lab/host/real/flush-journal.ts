// A journal of what a JVM has flushed, for simulating a power loss. Both files are in the folder of failpoint orders:
//   flushed.log                `<position> <file>`: this many bytes of a mapped file are on disk;
//                              `dirty <time> <position> <file>`: the first append in a second began here;
//                              also `created <file>` and `truncated <file>`
//   <first offset>.truncated   the flushed bytes of a commit log file before its last truncation
//
// The JVM appends a line when it creates, appends to, flushes, loads or truncates a file. A file's last position
// applies.
import { closeSync, existsSync, openSync, readFileSync, statSync, truncateSync, writeSync } from 'node:fs';
import path from 'node:path';
import { gte } from 'semver';
import { type Failpoint, failpointLocationsInRelease } from '../../faults/failpoint.ts';
import { rewriteJournalRules, undoUnsyncedRewrites } from './rewrite-journal.ts';
import { flushFailpointNames } from '../../faults/internals.ts';

export const flushJournalPath = (folder: string): string => path.join(folder, 'flushed.log');

const copySuffix = '.truncated';

/** Linux writes data back once it is this old (the default of `vm.dirty_expire_centisecs`). */
const writeBackMs = 30_000;

export function flushJournalRules(release: string, folder: string, points: readonly Failpoint[]): string[] {
  const classes = points
    .filter(({ name }) => flushFailpointNames.includes(name))
    .flatMap((point) => failpointLocationsInRelease(release, point).map((location) => location.class));
  const rule = (className: string, method: string, at: string, condition: string, line: string, first = '') =>
    `RULE journal ${className} ${method}${first && ' with action'}\nCLASS ${className}\nMETHOD ${method}\nAT ${at}\nIF ${condition}
DO ${first}openTrace("flushed", ${JSON.stringify(flushJournalPath(folder))}); traceln("flushed", ${line})\nENDRULE\n`;
  const hasChanged = (position: string) =>
    `!("" + ${position}).equals(link("flushed", $0.getFileName(), "" + ${position}))`;
  const copy = `${JSON.stringify(`${folder}${path.sep}`)} + $0.getFile().getName() + "${copySuffix}"`;
  const copyFile = `(new java.io.FileInputStream($0.getFileName())).getChannel().transferTo(0, $0.getFlushedPosition(), (new java.io.FileOutputStream(${copy})).getChannel()); `;
  const isLogTruncated = '$1 < $0.getFlushedPosition() && $0.getFile().getParentFile().getName().equals("commitlog")';
  const truncated = '"truncated " + $0.getFileName()';
  const truncations = [...new Set(classes)]
    .filter((name) => !name.includes('dledger'))
    .map((name) => rule(name, 'setFlushedPosition', 'ENTRY', isLogTruncated, truncated, copyFile));
  const positions = [...new Set(classes)].flatMap((className) => [
    rule(
      className,
      className.includes('dledger') ? '<init>' : 'init',
      'ENTRY',
      '!(new java.io.File($1)).exists()',
      '"0 " + $1 + "\\ncreated " + $1',
      // Forget the last recorded position of any deleted file with this name. Otherwise the same position of the new
      // file would be taken for a repeat and not recorded.
      'unlink("flushed", $1); unlink("dirty", $1); ',
    ),
    rule(className, 'flush', 'EXIT', hasChanged('$!'), '"" + $! + " " + $0.getFileName()'),
    rule(className, 'setFlushedPosition', 'ENTRY', hasChanged('$1'), '"" + $1 + " " + $0.getFileName()'),
  ]);
  const second = '"" + (System.currentTimeMillis() / 1000)';
  const isNewSecond = `!(${second}).equals(link("dirty", $0.getFileName(), ${second}))`;
  const dirty = '"dirty " + System.currentTimeMillis() + " " + $0.getWrotePosition() + " " + $0.getFileName()';
  const ofStore = ['appendMessagesInner', ...(gte(release, '5.3.1') ? ['appendMessageUsingFileChannel'] : [])];
  const appends = [...new Set(classes)].flatMap((className) =>
    ['appendMessage', ...(className.includes('dledger') ? [] : ofStore)].map((method) =>
      rule(className, method, 'ENTRY', isNewSecond, dirty),
    ),
  );
  return [...truncations, ...positions, ...appends, ...rewriteJournalRules(folder)];
}

/**
 * Matches the names of log and consume queue files, which are their first offsets. Key index files are also
 * memory-mapped, but are forced to disk without a call of `flush`.
 */
const segmentName = /^\d{20}$/;

/**
 * Discards what a killed JVM had not forced, and the kernel had not yet written back. Apache RocketMQ truncates a file
 * only by moving its positions, so a commit log gets its old bytes back after the truncation point. Other lost bytes of
 * logs and queues become zeros.
 * @param stoppedMs when the disk stopped writing
 * @returns the text files that have returned to an earlier version
 */
export function discardUnflushed(folder: string, stoppedMs: number): string[] {
  const journal = readFileSync(flushJournalPath(folder), 'utf8');
  for (const [file, position] of durableEnds(journal, stoppedMs - writeBackMs)) {
    if (!segmentName.test(path.basename(file)) || !existsSync(file)) continue;
    const { size } = statSync(file);
    truncateSync(file, Math.min(position, size));
    truncateSync(file, size);
    // A file that was deleted and created again has no old bytes.
    const isSameFile = journal.lastIndexOf(`created ${file}\n`) < journal.lastIndexOf(`truncated ${file}\n`);
    if (isSameFile) restore(file, position, readFileSync(path.join(folder, path.basename(file) + copySuffix)));
  }
  return undoUnsyncedRewrites(folder, stoppedMs - writeBackMs);
}

/** The position up to which each file is on disk. Files without a recent append are complete, and are omitted. */
function durableEnds(journal: string, writtenBackMs: number): [string, number][] {
  const flushed = new Map<string, number>();
  const dirty = new Map<string, number>();
  const stale = new Map<string, number>();
  for (const line of journal.matchAll(/^(?:created|(?:dirty (\d+) )?(\d+)) (.+)\n/gm)) {
    const atMs = line[1];
    const position = Number(line[2]);
    const file = line[3]!;
    if (line[2] === undefined) stale.delete(file);
    else if (atMs === undefined) {
      // A consume queue's truncation first resets the flushed position to 0, but leaves the flushed entries on disk.
      // Remember how far they reach.
      if (position === 0 && path.basename(path.dirname(file)) !== 'commitlog')
        stale.set(file, Math.max(stale.get(file) ?? 0, flushed.get(file) ?? 0));
      flushed.set(file, position);
    } else if (Number(atMs) > writtenBackMs) dirty.set(file, Math.min(position, dirty.get(file) ?? Infinity));
  }
  return Array.from(dirty, ([file, from]) => [
    file,
    Math.max(from, flushed.get(file) ?? Infinity, stale.get(file) ?? 0),
  ]);
}

function restore(file: string, position: number, old: Buffer): void {
  const descriptor = openSync(file, 'r+');
  try {
    writeSync(descriptor, old.subarray(position), 0, undefined, position);
  } finally {
    closeSync(descriptor);
  }
}
