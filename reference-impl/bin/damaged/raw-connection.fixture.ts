import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { parseAddress } from '../../base/address.ts';
import { encodeFrame } from '../../remoting/frame-writer.ts';
import { decodeFrame } from '../../remoting/frame.ts';
import { FrameSplitter } from '../../remoting/frame-splitter.ts';
import { SerializeType } from '../../remoting/types.ts';
import { createClientTls } from '../../tls/client-tls.ts';
import { readTlsSettings } from '../../tls/settings.ts';

const tls = createClientTls(readTlsSettings(new Map([['tls.config.file', '/none']]), 'new'));
/** A response that takes longer than this is considered lost. */
const deadlineMs = 20_000;
const nobodysCode = 9999;
const probesFrom = 1_000_000;

/** A raw connection for sending arbitrary bytes and probing whether the server still responds. */
export class RawConnection {
  readonly #socket: Socket;
  readonly #frames = new FrameSplitter();
  #opaque = probesFrom;
  #answered: (() => void) | null = null;

  private constructor(socket: Socket) {
    this.#socket = socket;
    socket.on('data', (chunk: Buffer) => this.#hear(chunk)).on('error', () => {});
  }

  static async open(address: string, byTls: boolean): Promise<RawConnection> {
    const socket = connect({ ...parseAddress(address), noDelay: true });
    await once(socket, 'connect');
    return new RawConnection(byTls ? await tls.secure(socket) : socket);
  }

  write(bytes: Buffer): void {
    this.#socket.write(bytes);
  }

  /**
   * Sends a request with an unknown code. Returns true on a response, which proves that all earlier bytes were read,
   * and false if the server closes the connection. Rejects on timeout.
   */
  async probe(): Promise<boolean> {
    const { promise, resolve, reject } = Promise.withResolvers<boolean>();
    const late = setTimeout(() => reject(new Error('no answer')), deadlineMs);
    this.#answered = () => resolve(true);
    const request = { code: nobodysCode, language: 0, version: 0, flag: 0, remark: null, extFields: null, body: null };
    this.write(encodeFrame({ ...request, opaque: ++this.#opaque, serializeType: SerializeType.JSON }));
    const closed = () => resolve(false);
    if (this.#socket.destroyed) closed();
    this.#socket.once('close', closed);
    try {
      return await promise;
    } finally {
      clearTimeout(late);
      this.#socket.off('close', closed);
    }
  }

  end(): void {
    this.#socket.end();
  }

  #hear(chunk: Buffer): void {
    this.#frames.push(chunk);
    while (this.#frames.next()) if (decodeFrame(this.#frames).opaque === this.#opaque) this.#answered?.();
  }
}
