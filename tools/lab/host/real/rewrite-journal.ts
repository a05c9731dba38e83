// A journal of the text files that a JVM replaces without forcing them, such as the epoch file. In the folder of
// failpoint orders:
//   rewritten.log    `before <mtime> <hash> <file>` and `after <mtime> <file>` around each write; an absent file has mtime 0.
//                    `synced`: all earlier writes are on disk
//   versions/<hash>  the contents of a file before a write
import { appendFileSync, copyFileSync, existsSync, readFileSync, rmSync, statSync } from 'node:fs';
import path from 'node:path';

const journalIn = (folder: string) => path.join(folder, 'rewritten.log');
const versionsIn = (folder: string) => path.join(folder, 'versions', path.sep);

/** The classes whose `string2File` replaces a file and its backup. */
const writers = ['org.apache.rocketmq.common.MixAll', 'io.openmessaging.storage.dledger.utils.IOUtils'];

export function rewriteJournalRules(folder: string): string[] {
  return writers.flatMap((writer) => ['', '.bak'].flatMap((suffix) => rulesFor(folder, writer, suffix)));
}

function rulesFor(folder: string, writer: string, suffix: string): string[] {
  const versions = JSON.stringify(versionsIn(folder));
  const head = (at: string) => `RULE journal ${writer}${suffix} ${at}\nCLASS ${writer}\nMETHOD string2File\nAT ${at}
BIND file:java.io.File = new java.io.File($2 + "${suffix}")`;
  const trace = (line: string) =>
    `openTrace("rewritten", ${JSON.stringify(journalIn(folder))}); traceln("rewritten", ${line} + " " + file.getAbsolutePath())`;
  // Write the old contents to a draft file and then rename it, so that a kill cannot truncate a saved version that an
  // earlier journal line refers to.
  const before = `${head('ENTRY')};
  text:String = file.exists() ? ${writer}.file2String(file) : "";
  hash:String = text == null ? "" : java.util.UUID.nameUUIDFromBytes(text.getBytes("UTF-8")).toString();
  draft:java.io.File = new java.io.File(${versions} + Thread.currentThread().getId())
IF text != null
DO ${writer}.string2FileNotSafe(text, draft.getPath());
  draft.renameTo(new java.io.File(${versions} + hash));
  ${trace('"before " + file.lastModified() + " " + hash')}`;
  const after = `${head('EXIT')}\nIF true\nDO ${trace('"after " + file.lastModified()')}`;
  return [before, after].map((rule) => `${rule}\nENDRULE\n`);
}

/** Marks all file replacements so far as being on disk, so that they survive a power loss. */
export function markRewritesSynced(folder: string): void {
  appendFileSync(journalIn(folder), 'synced\n');
}

interface Rewrites {
  /**
   * The file's mtime after the last journaled write. A different mtime means that other code has written the file
   * since, and may have forced it to disk.
   */
  mtimeMs?: number;
  /** The hash of the contents before the last write; null if the file was absent. */
  previous: string | null;
  /**
   * The hash of the contents before the first write that has not reached the disk, or null if the file was absent then.
   * Undefined if all writes are on disk.
   */
  onDisk?: string | null;
}

/**
 * Restores each replaced file to the contents that it had at `writtenBackMs`. No file is left empty or half written,
 * although that can happen on a real disk. Returns the files that it has restored.
 */
export function undoUnsyncedRewrites(folder: string, writtenBackMs: number): string[] {
  if (!existsSync(journalIn(folder))) return [];
  const journal = readFileSync(journalIn(folder), 'utf8')
    .split(/^synced\n/m)
    .at(-1)!;
  const files = new Map<string, Rewrites>();
  for (const [, before, hash, after, file] of journal.matchAll(/^(?:before (\d+) (\S+)|after (\d+)) (.+)\n/gm)) {
    const known = files.get(file!);
    if (before !== undefined) {
      const onDisk = known?.mtimeMs === Number(before) ? known.onDisk : undefined;
      files.set(file!, { previous: before === '0' ? null : hash!, onDisk });
    } else if (known !== undefined) {
      known.mtimeMs = Number(after);
      if (known.onDisk === undefined && known.mtimeMs > writtenBackMs) known.onDisk = known.previous;
    }
  }
  const restored: string[] = [];
  for (const [file, { mtimeMs, onDisk }] of files) {
    const stats = statSync(file, { bigint: true, throwIfNoEntry: false });
    if (onDisk === undefined || Number(stats?.mtimeMs) !== mtimeMs) continue;
    if (onDisk === null) rmSync(file);
    else copyFileSync(versionsIn(folder) + onDisk, file);
    restored.push(file);
  }
  return restored;
}
