import { createReadStream, statSync } from 'node:fs';
import path from 'node:path';
import { StringDecoder } from 'node:string_decoder';
import type { FragmentMatcher } from '../diagnosis/matcher.ts';
import { type ArchiveMember, tarMembers, zipMembers } from './archives.ts';
import { ByteReader, type Bytes, chunkBytes, gunzipIfCompressed, detectStreamFormat } from './byte-reader.ts';
import { LogEvidence } from './evidence.ts';
import {
  archiveNamePattern,
  configFileNamePattern,
  type FoundFiles,
  isLogName,
  standardInputPath,
  unsupportedArchivePattern,
  unsupportedArchiveReason,
} from './log-files.ts';
import { LogReader } from './read-log.ts';

/** Maximum depth of nested archives. A limit is needed because an archive can contain itself. */
const nestingMax = 3;
const zipName = /\.zip$/i;

interface Input {
  readonly name: string;
  readonly open: () => Bytes;
  /** The path of the file on disk; null for a pipe or a member of an archive. */
  readonly file: string | null;
  readonly modified: Date;
  readonly depth: number;
}

/** Reads all logs as streams. A file that cannot be read is recorded as a problem, and the others are still read. */
export async function readLogFiles({ base, logs, unread }: FoundFiles, matcher: FragmentMatcher): Promise<LogEvidence> {
  const evidence = new LogEvidence();
  evidence.problems.push(...unread);

  async function read(input: Input): Promise<void> {
    const { name, open, file, modified, depth } = input;
    const log = new LogReader({ name, top: path.basename(base), modified }, matcher, evidence);
    let isArchive = false;
    try {
      await using stored = new ByteReader(open());
      await using bytes = await gunzipIfCompressed(stored);
      const found = await detectStreamFormat(bytes);
      // Treat a file named *.zip as a zip archive even without the magic number: the last part of a split archive has
      // such a name, but begins in the middle of a member.
      const format = found === 'text' && zipName.test(name) ? 'zip' : found;
      if (format === 'text') {
        const start = await bytes.peek(2);
        if (start.length === 0 && archiveNamePattern.test(name)) throw new Error('it is empty');
        if (start.length === 0) evidence.emptyFiles++;
        // A log may quote any bytes, so they are not refused as in other files.
        const decoder = new StringDecoder();
        for await (const chunk of bytes.rest()) log.take(decoder.write(chunk));
        return;
      }
      if (format === 'utf-16') throw new Error('it is in UTF-16: save it as UTF-8');
      if (format === 'unsupported') throw new Error(unsupportedArchiveReason);
      if (depth === nestingMax || (format === 'zip' && (file === null || bytes !== stored)))
        throw new Error('unpack it first');
      isArchive = true;
      await readMembers(input, format === 'zip' ? zipMembers(file!) : tarMembers(bytes.rest()));
    } catch (error) {
      const extent = log.line > 0 ? `can be read only up to line ${log.line}` : 'was not read';
      evidence.problems.push(`${name} ${extent}${isArchive ? ' completely' : ''}: ${(error as Error).message}`);
    } finally {
      log.end();
    }
  }

  async function readMembers({ name, modified, depth }: Input, members: AsyncIterable<ArchiveMember>): Promise<void> {
    for await (const member of members) {
      const inner = path.join(name, path.join('/', member.name));
      if (isLogName(member.name) || unsupportedArchivePattern.test(inner))
        await read({ name: inner, open: member.bytes, file: null, modified, depth: depth + 1 });
      else if (configFileNamePattern.test(inner))
        evidence.problems.push(`${inner} was not checked: configuration files are read only when unpacked`);
      else evidence.skipped.push(inner);
    }
  }

  for (const { path: file, name } of logs) {
    if (file === standardInputPath)
      await read({ name, open: () => process.stdin, file: null, modified: new Date(), depth: 0 });
    else {
      const stats = statSync(file);
      const open = () => createReadStream(file, { highWaterMark: chunkBytes });
      await read({ name, open, file: stats.isFile() ? file : null, modified: stats.mtime, depth: 0 });
    }
  }
  return evidence;
}
