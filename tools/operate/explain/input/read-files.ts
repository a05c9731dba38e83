import { isAscii } from 'node:buffer';
import { createReadStream, statSync } from 'node:fs';
import path from 'node:path';
import { TextDecoder } from 'node:util';
import { encodingOf } from '../../../base/input/decoded.ts';
import type { Matcher } from '../diagnosis/matcher.ts';
import { archiveFormat, type Bytes, chunkBytes, decompressed, tarMembers, zipMembers } from './archives.ts';
import { LogEvidence } from './evidence.ts';
import { archiveName, configurationName, type FoundFiles, isLogName, standardInput } from './log-files.ts';
import { LogReader } from './read-log.ts';

/** Maximum depth of nested archives. A limit is needed because an archive can contain itself. */
const nestingMax = 3;

/** Reads all logs as streams. A file that cannot be read is recorded as a problem, and the others are still read. */
export async function readFiles({ base, logs, unread }: FoundFiles, matcher: Matcher): Promise<LogEvidence> {
  const evidence = new LogEvidence();
  evidence.problems.push(...unread);

  /** @param file null for standard input and for members of archives */
  async function read(name: string, open: () => Bytes, file: string | null, modified: Date, depth: number) {
    const log = new LogReader({ name, top: path.basename(base), modified }, matcher, evidence);
    let format: 'tar' | 'zip' | null = null;
    try {
      await using bytes = await decompressed(open());
      format = await archiveFormat(bytes);
      if (format === null) {
        const decode = decoderOf(encodingOf(await bytes.peek(2)));
        for await (const chunk of bytes.upTo()) log.take(decode(chunk));
      } else if (depth === nestingMax || (format === 'zip' && file === null)) throw new Error('unpack it first');
      else
        for await (const member of format === 'zip' ? zipMembers(file!) : tarMembers(bytes)) {
          const inner = path.join(name, path.join('/', member.name));
          if (isLogName(member.name)) await read(inner, member.bytes, null, modified, depth + 1);
          else if (configurationName.test(inner))
            evidence.problems.push(`${inner} was not checked: configuration files are read only when unpacked`);
        }
    } catch (error) {
      const extent = format === null ? `can be read only up to line ${log.line}` : 'was not read completely';
      evidence.problems.push(`${name} ${extent}: ${(error as Error).message}`);
    }
    log.end();
    if (log.line === 0 && format === null && !archiveName.test(name)) evidence.emptyFiles++;
  }

  for (const { path: file, name } of logs) {
    if (file === standardInput) await read(name, () => process.stdin, null, new Date(), 0);
    else {
      const stats = statSync(file);
      const open = () => createReadStream(file, { highWaterMark: chunkBytes });
      await read(name, open, stats.isFile() ? file : null, stats.mtime, 0);
    }
  }
  return evidence;
}

/**
 * Returns a decoder for consecutive chunks of a file. An ASCII chunk, the usual case, is only copied, unless the
 * previous chunk ended inside a multi-byte character.
 */
function decoderOf(encoding: string): (chunk: Buffer) => string {
  const decoder = new TextDecoder(encoding);
  let isBetweenCharacters = true;
  return (chunk) => {
    if (decoder.encoding === 'utf-8' && isBetweenCharacters && isAscii(chunk)) return chunk.toString('latin1');
    isBetweenCharacters = isAscii(chunk.subarray(-1));
    return decoder.decode(chunk, { stream: true });
  };
}
