import type { ResponseListener, Connection, RemotingCommand, RequestInit, ResponseInit } from '../../remoting/types.ts';

/** A connection wrapper that rewrites responses, including those that a handler sends later. */
export class RewritingConnection implements Connection {
  readonly #inner: Connection;
  readonly #rewrite: (response: ResponseInit) => ResponseInit;

  constructor(inner: Connection, rewrite: (response: ResponseInit) => ResponseInit) {
    this.#inner = inner;
    this.#rewrite = rewrite;
  }

  get id(): number {
    return this.#inner.id;
  }

  get remoteAddress(): string {
    return this.#inner.remoteAddress;
  }

  get closed(): boolean {
    return this.#inner.closed;
  }

  reply(request: RemotingCommand, response: ResponseInit): void {
    this.#inner.reply(request, this.#rewrite(response));
  }

  request(request: RequestInit, timeoutMs: number): Promise<RemotingCommand> {
    return this.#inner.request(request, timeoutMs);
  }

  requestWith(request: RequestInit, timeoutMs: number, onAnswer: ResponseListener): void {
    this.#inner.requestWith(request, timeoutMs, onAnswer);
  }

  oneway(request: RequestInit): void {
    this.#inner.oneway(request);
  }

  onClose(listener: () => void): void {
    this.#inner.onClose(listener);
  }

  close(): void {
    this.#inner.close();
  }
}
