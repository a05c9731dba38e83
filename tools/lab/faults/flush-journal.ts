// A journal of what a JVM has flushed, for simulating a power loss. Both files are in the folder of failpoint orders:
//   flushed.log                `<position> <file>`: this many bytes of a mapped file are on disk;
//                              also `created <file>` and `truncated <file>`
//   <first offset>.truncated   the flushed bytes of a commit log file before its last truncation
//
// The JVM appends a line when it creates, flushes, loads or truncates a file. A file's last position applies.
import { closeSync, existsSync, openSync, readFileSync, statSync, truncateSync, writeSync } from 'node:fs';
import path from 'node:path';
import { type Failpoint, locationsIn } from './failpoint.ts';

/** The failpoints in the `flush` methods of the mapped file classes. */
export const flushPoints: readonly string[] = ['flush', 'raft-flush'];

export const journalIn = (folder: string): string => path.join(folder, 'flushed.log');

const copySuffix = '.truncated';

export function journalRules(release: string, folder: string, points: readonly Failpoint[]): string[] {
  const classes = points
    .filter(({ name }) => flushPoints.includes(name))
    .flatMap((point) => locationsIn(release, point).map((location) => location.class));
  const rule = (className: string, method: string, at: string, condition: string, line: string, first = '') =>
    `RULE journal ${className} ${method}${first && ' with action'}\nCLASS ${className}\nMETHOD ${method}\nAT ${at}\nIF ${condition}
DO ${first}openTrace("flushed", ${JSON.stringify(journalIn(folder))}); traceln("flushed", ${line})\nENDRULE\n`;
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
      // The last position of a deleted file with that name must not suppress the same position of the new one.
      'unlink("flushed", $1); ',
    ),
    rule(className, 'flush', 'EXIT', hasChanged('$!'), '"" + $! + " " + $0.getFileName()'),
    rule(className, 'setFlushedPosition', 'ENTRY', hasChanged('$1'), '"" + $1 + " " + $0.getFileName()'),
  ]);
  return [...truncations, ...positions];
}

/** Logs and queues are named by their first offset. Key indexes are mapped too, but are forced without `flush`. */
const segmentName = /^\d{20}$/;

/**
 * Discards what a killed JVM had written to its logs and queues without flushing. Apache RocketMQ truncates a file only
 * by moving its positions, so a commit log gets its old bytes back after the truncation point. Everything else after
 * the last flush becomes zeros.
 */
export function discardUnflushed(folder: string): void {
  const journal = readFileSync(journalIn(folder), 'utf8');
  const lines = journal.matchAll(/^(\d+) (.+)\n/gm);
  const flushed = new Map(Array.from(lines, ([, position, file]) => [file!, Number(position)]));
  for (const [file, position] of flushed) {
    if (!segmentName.test(path.basename(file)) || !existsSync(file)) continue;
    const { size } = statSync(file);
    truncateSync(file, Math.min(position, size));
    truncateSync(file, size);
    // A file that was deleted and created again has no old bytes.
    const isSameFile = journal.lastIndexOf(`created ${file}\n`) < journal.lastIndexOf(`truncated ${file}\n`);
    if (isSameFile) restore(file, position, readFileSync(path.join(folder, path.basename(file) + copySuffix)));
  }
}

function restore(file: string, position: number, old: Buffer): void {
  const descriptor = openSync(file, 'r+');
  try {
    writeSync(descriptor, old.subarray(position), 0, undefined, position);
  } finally {
    closeSync(descriptor);
  }
}
