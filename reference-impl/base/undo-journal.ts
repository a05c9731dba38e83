// A journal of unflushed writes, which lets the lab simulate a power loss. It is the file unflushed.ndjson in the
// folder that the lab keeps for a server, and has one `Entry` per line.
import { appendFileSync, existsSync, openSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import path from 'node:path';
import { type Disk, type DiskFile, systemDisk } from './disk.ts';
import { readFully, writeFully } from './file-io.ts';

type Change =
  /** All earlier changes of the file are durable. */
  | { readonly kind: 'flushed' }
  /** Data was appended at `position`. Before that, the file had only zeros from there on. */
  | { readonly kind: 'appended'; readonly position: number }
  | { readonly kind: 'grown'; readonly size: number }
  /** Bytes were overwritten. `old` holds the previous bytes in base64, or is empty if they were all zeros. */
  | { readonly kind: 'overwritten'; readonly position: number; readonly length: number; readonly old: string };

/**
 * One line of the journal. `file` is an id that stays the same when the file is renamed. `atUs` is a time in
 * microseconds that can be compared between the processes of a host.
 */
type Entry = Change & { readonly file: string; readonly atUs: number };

type RecordChange = (change: Change, atUs?: number) => void;

/** Tracks consecutive appends to a segment file, so that one journal entry covers all appends between two flushes. */
interface AppendRun {
  end: number;
  isNoted: boolean;
}

const journalIn = (folder: string) => path.join(folder, 'unflushed.ndjson');
let lastUs = 0;
const nowUs = () => (lastUs = Math.max(lastUs + 1, Number(process.hrtime.bigint() / 1000n)));

/** Patches `disk` to record how each write can be undone until it is flushed. */
export function enableWriteJournal(folder: string, disk: Disk): void {
  let journal: number | undefined;
  const noteOf =
    (file: string): RecordChange =>
    (change, atUs = nowUs()) =>
      appendFileSync((journal ??= openSync(journalIn(folder), 'a')), `\n${JSON.stringify({ ...change, file, atUs })}`);
  const segments = new Map<string, AppendRun>();
  const open = disk.open.bind(disk);
  const writeText = disk.writeText.bind(disk);
  disk.open = (name, mode) => {
    const file = open(name, mode === 'w' ? 'w+' : mode);
    const id = idOf(name);
    if (/\d{20}$/.test(name) && (mode.startsWith('w') || !segments.has(id)))
      segments.set(id, { end: -1, isNoted: false });
    if (mode.startsWith('w')) noteOf(id)({ kind: 'flushed' });
    return journaled(file, noteOf(id), segments.get(id));
  };
  disk.writeText = (name, text) => {
    writeText(name, text);
    noteOf(idOf(name))({ kind: 'grown', size: 0 });
  };
}

/**
 * Undoes the unflushed writes to the files below `folder`, whose server must have exited. Changes to file names and
 * truncations are not undone.
 */
export function undoUnflushedWrites(folder: string): void {
  if (!existsSync(journalIn(folder))) return;
  // Skip incomplete lines. A kill can cut an entry short, but the write that it describes had not begun yet.
  const lines = readFileSync(journalIn(folder), 'utf8')
    .split('\n')
    .filter((line) => line.endsWith('}'));
  const byFile = Map.groupBy(
    lines.map((line) => JSON.parse(line) as Entry),
    ({ file }) => file,
  );
  for (const found of readdirSync(folder, { recursive: true, withFileTypes: true })) {
    const name = path.join(found.parentPath, found.name);
    const entries = (found.isFile() && byFile.get(idOf(name))) || [];
    entries.sort((a, b) => b.atUs - a.atUs);
    for (const entry of entries) {
      if (entry.kind === 'flushed') break;
      undo(name, entry);
    }
  }
  rmSync(journalIn(folder));
}

function idOf(name: string): string {
  const { ino, birthtimeMs } = statSync(name);
  return `${ino} ${birthtimeMs}`;
}

function journaled(file: DiskFile, note: RecordChange, appends: AppendRun | undefined): DiskFile {
  const write = file.write.bind(file);
  const sync = file.sync.bind(file);
  const datasync = file.datasync.bind(file);
  const beginFlush = () => {
    if (appends !== undefined) appends.isNoted = false;
    const atUs = nowUs();
    return () => note({ kind: 'flushed' }, atUs);
  };
  file.write = (bytes, from, length, position) => {
    if (appends?.end !== position) noteOldBytes(file, note, position, length);
    else if (!appends.isNoted) {
      note({ kind: 'appended', position });
      appends.isNoted = true;
    }
    if (appends !== undefined) {
      appends.isNoted &&= appends.end === position;
      appends.end = position + length;
    }
    return write(bytes, from, length, position);
  };
  file.sync = () => {
    const flushed = beginFlush();
    sync();
    flushed();
  };
  file.datasync = (done) => {
    const flushed = beginFlush();
    datasync((error) => {
      if (error === null) flushed();
      done(error);
    });
  };
  return file;
}

function noteOldBytes(file: DiskFile, note: RecordChange, position: number, length: number): void {
  const bytes = Buffer.alloc(length);
  const count = readFully(file, bytes, 0, length, position);
  if (count < length) note({ kind: 'grown', size: position + count });
  const old = bytes.equals(Buffer.alloc(length)) ? '' : bytes.toString('base64', 0, count);
  if (count > 0) note({ kind: 'overwritten', position, length: count, old });
}

function undo(name: string, change: Exclude<Change, { kind: 'flushed' }>): void {
  const size = systemDisk.size(name);
  const file = systemDisk.open(name, 'r+');
  if (change.kind === 'grown') file.resize(Math.min(size, change.size));
  else if (change.kind === 'appended') {
    file.resize(change.position);
    file.resize(size);
  } else {
    const old = change.old === '' ? Buffer.alloc(change.length) : Buffer.from(change.old, 'base64');
    writeFully(file, old, 0, old.length, change.position);
  }
  file.close();
}
