// Reads the members of tar and zip archives. Nothing is unpacked to disk, and memory use does not depend on the size of
// a member.
import { pipeline } from 'node:stream';
import { crc32 } from 'node:zlib';
import { extract, type Header } from 'tar-stream';
import { type Entry, openPromise, type ZipFile } from 'yauzl';
import { type Bytes, tarBlockBytes } from './byte-reader.ts';

/** Anything in an archive except a folder. */
export interface ArchiveMember {
  readonly name: string;
  /**
   * Returns the member's content, which can be read until the next member is requested. Throws an error that gives the
   * reason if the content is unavailable.
   */
  readonly bytes: () => Bytes;
}

const linkReason = 'it is a link, so the archive does not hold its content';

function unreadable(name: string, reason: string): ArchiveMember {
  return {
    name,
    bytes() {
      throw new Error(reason);
    },
  };
}

/**
 * Yields the members of a tar archive. It reads past the end marker, because the archives of several hosts are often
 * concatenated.
 */
export async function* tarMembers(bytes: Bytes): AsyncGenerator<ArchiveMember> {
  const archive = extract({ allowUnknownFormat: true } as Parameters<typeof extract>[0]);
  // An error of the source destroys `archive`, whose iterator then throws it.
  pipeline(bytes, archive as unknown as NodeJS.WritableStream, () => undefined);
  for await (const entry of archive) {
    const chunks = (async function* () {
      yield* entry as Bytes;
    })();
    // This iterator has no `return`, because closing an entry would close the whole archive.
    const content = { [Symbol.asyncIterator]: () => ({ next: () => chunks.next() }) };
    if (entry.header.type !== 'directory') yield tarMember(entry.header, content);
    while ((await chunks.next()).done !== true);
  }
}

function tarMember({ name, type, pax }: Header, content: Bytes): ArchiveMember {
  if (type === 'link' || type === 'symlink') return unreadable(name, linkReason);
  if (type !== 'file' && type !== 'contiguous-file')
    return unreadable(name, 'it is a sparse or special file; unpack the archive first');
  const extended = (pax ?? {}) as Readonly<Record<string, string | undefined>>;
  const hasMap = extended['GNU.sparse.major'] === '1';
  return { name: extended['GNU.sparse.name'] ?? name, bytes: () => (hasMap ? withoutSparseMap(content) : content) };
}

/**
 * Skips the map at the start of a sparse file in pax format. The map is a count and that many pairs of numbers, one
 * number per line, padded to a whole block.
 */
async function* withoutSparseMap(content: Bytes): AsyncGenerator<Buffer> {
  let count = 0;
  let lines = 0;
  let position = 0;
  const isInMap = () => lines <= 2 * count || position % tarBlockBytes !== 0;
  for await (const chunk of content) {
    let at = 0;
    for (; at < chunk.length && isInMap(); at++, position++) {
      if (chunk[at] === 0x0a) lines++;
      else if (lines === 0) count = count * 10 + chunk[at]! - 0x30;
    }
    yield chunk.subarray(at);
  }
}

/**
 * Yields the members of a zip archive. It needs a file instead of a stream, because the archive's directory is at its
 * end.
 */
export async function* zipMembers(file: string): AsyncGenerator<ArchiveMember> {
  // Turn off `decodeStrings`, with which a single name such as ../store.log would abort reading the archive. This is
  // safe because names are only printed, never opened.
  const archive = await openPromise(file, { decodeStrings: false });
  for await (const entry of archive.eachEntry()) {
    const name = entry.fileNameRaw.toString().replaceAll('\\', '/');
    if (name.endsWith('/')) continue;
    const isLink = entry.externalFileAttributes >>> 28 === 0xa;
    if (isLink) yield unreadable(name, linkReason);
    else if (entry.isEncrypted()) yield unreadable(name, 'it is encrypted; unpack the archive first');
    else if (entry.canDecodeFileData()) yield { name, bytes: () => readWithCrcCheck(archive, entry) };
    else yield unreadable(name, 'it is compressed with a method other than deflate; unpack the archive first');
  }
}

/**
 * Yields the content of a zip member, and throws at the end if its CRC is wrong. yauzl checks the size of a member, but
 * not its CRC.
 */
async function* readWithCrcCheck(archive: ZipFile, entry: Entry): AsyncGenerator<Buffer> {
  let crc = 0;
  for await (const chunk of (await archive.openReadStreamPromise(entry)) as Bytes) {
    crc = crc32(chunk, crc);
    yield chunk;
  }
  if (crc !== entry.crc32) throw new Error('its checksum is wrong, so some of those lines are damaged');
}
