import { inflateSync } from 'node:zlib';
import { decodeRecords } from '../../../reference-impl/message/record.ts';
import { type StoredMessage, SysFlag } from '../../../reference-impl/message/types.ts';

/** The messages of a log file or a pull response, with their bodies as the application sent them. */
export function messagesIn(bytes: Buffer): StoredMessage[] {
  return decodeRecords(bytes).map((message) =>
    (message.sysFlag & SysFlag.COMPRESSED) === 0 ? message : inflated(message),
  );
}

/** A body that cannot be decompressed becomes empty, which the judge reports as altered. */
function inflated(message: StoredMessage): StoredMessage {
  try {
    return { ...message, body: inflateSync(message.body, { chunkSize: 256 }) };
  } catch {
    return { ...message, body: Buffer.alloc(0) };
  }
}
