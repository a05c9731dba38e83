// The server side of `kubectl exec` without input: SPDY/3.1 with the subprotocol v4.channel.k8s.io. Big-endian frames:
//   control:  0 0x8003 | 2 type u16 | 4 flags u8 | 5 length u24 | 8 stream u32 (SYN_STREAM and SYN_REPLY) | ...
//   data:     0 stream u32          | 4 flags u8 | 5 length u24 | 8 bytes
// The client opens the streams for the status, standard output and standard error in this order (client-go,
// remotecommand/v2.go), so their compressed headers need not be read.

import type { Duplex } from 'node:stream';
import { constants, deflateRawSync } from 'node:zlib';

const controlMark = 0x8003;
const synStream = 1;
const synReply = 2;
const fin = 1;
const headBytes = 8;
const streamCount = 3;

const upgraded = [
  'HTTP/1.1 101 Switching Protocols',
  'Connection: Upgrade',
  'Upgrade: SPDY/3.1',
  'X-Stream-Protocol-Version: v4.channel.k8s.io',
];

/** @param run returns the output of the command. If it throws, the command fails with that message. */
export function serveExec(socket: Duplex, run: () => string): void {
  const streams: number[] = [];
  let unread = Buffer.alloc(0);
  socket.write(`${upgraded.join('\r\n')}\r\n\r\n`);
  socket.on('data', (chunk: Buffer) => {
    unread = Buffer.concat([unread, chunk]);
    while (unread.length >= headBytes && unread.length >= headBytes + unread.readUIntBE(5, 3)) {
      if (unread.readUInt16BE(0) === controlMark && unread.readUInt16BE(2) === synStream) {
        streams.push(unread.readUInt32BE(headBytes));
        socket.write(reply(streams.at(-1)!, streams.length === 1));
        if (streams.length === streamCount) socket.write(result(streams, run));
      }
      unread = unread.subarray(headBytes + unread.readUIntBE(5, 3));
    }
  });
}

function result([status, stdout, stderr]: readonly number[], run: () => string): Buffer {
  const ended = (outcome: object, output: string) =>
    Buffer.concat([last(stdout!, output), last(stderr!, ''), last(status!, JSON.stringify(outcome))]);
  try {
    return ended({ status: 'Success' }, run());
  } catch (thrown) {
    return ended({ status: 'Failure', message: (thrown as Error).message }, '');
  }
}

const last = (stream: number, text: string) => frame(stream, fin, Buffer.from(text));

/**
 * Builds a SYN_REPLY with an empty header block. All header blocks of a connection form one zlib stream, so only the
 * first has a zlib header.
 */
function reply(stream: number, isFirst: boolean): Buffer {
  const id = Buffer.alloc(4);
  id.writeUInt32BE(stream);
  const block = deflateRawSync(Buffer.alloc(4), { finishFlush: constants.Z_SYNC_FLUSH });
  const zlibHeader = Buffer.from(isFirst ? [0x78, 0x9c] : []);
  return frame(controlMark * 0x1_0000 + synReply, 0, Buffer.concat([id, zlibHeader, block]));
}

function frame(first: number, flags: number, body: Buffer): Buffer {
  const head = Buffer.alloc(headBytes);
  head.writeUInt32BE(first);
  head.writeUInt8(flags, 4);
  head.writeUIntBE(body.length, 5, 3);
  return Buffer.concat([head, body]);
}
