import type { Socket } from 'node:net';
import { errorText } from '../base/errors.ts';
import type { Log } from '../base/log.ts';
import type { Release } from '../base/release.ts';
import { ProxyPreamble } from './proxy-protocol.ts';
import type { ServerTls } from './types.ts';

export interface NegotiationOptions {
  readonly release: Release;
  readonly log: Log;
  readonly tls: ServerTls | null;
  readonly idleMs: number;
}

const tlsHandshakeByte = 0x16;

/**
 * Handles what may precede the first frame on an accepted socket: a PROXY protocol line and a TLS handshake. Then calls
 * `ready` with the socket to read frames from, the peer's address, and whether that address came from a PROXY line.
 */
export function negotiateConnection(
  socket: Socket,
  { release, log, tls, idleMs }: NegotiationOptions,
  ready: (socket: Socket, remoteAddress: string, isForwarded: boolean) => void,
): void {
  let preamble = release === 'new' ? new ProxyPreamble() : null;
  let peer = `${socket.remoteAddress}:${socket.remotePort}`;
  let isForwarded = false;
  const refuse = (reason: unknown) => {
    log.info({ peer, reason: errorText(reason) }, 'connection closed');
    socket.destroy();
  };
  const idle = () => refuse('it was idle');
  const read = (chunk: Buffer) => {
    try {
      const bytes = preamble === null ? chunk : preamble.take(chunk);
      if (bytes === null) return;
      isForwarded ||= (preamble?.sourceAddress ?? null) !== null;
      peer = preamble?.sourceAddress ?? peer;
      preamble = null;
      if (bytes.length > 0) handOver(bytes);
    } catch (thrown) {
      refuse(thrown);
    }
  };
  const handOver = (bytes: Buffer) => {
    socket.off('data', read).off('timeout', idle).pause();
    socket.unshift(bytes);
    const speaksTls = bytes[0] === tlsHandshakeByte;
    if (speaksTls && tls !== null) {
      tls.secure(socket).then((secured) => ready(secured, peer, isForwarded), refuse);
    } else if (speaksTls || tls?.servesPlain === false) {
      refuse(speaksTls ? 'it speaks TLS, which is disabled here' : 'it speaks no TLS');
    } else {
      socket.off('error', refuse);
      ready(socket, peer, isForwarded);
      socket.resume();
    }
  };
  socket.setTimeout(idleMs).on('timeout', idle).on('error', refuse).on('data', read);
}
