import type { OutgoingResponse, OutgoingRequest, RaftRequest } from './messages.ts';
import type { RaftOptions } from './options.ts';

/** Buffers the requests and responses for the next `RaftReady`. */
export class Outbox {
  readonly #options: RaftOptions;
  #requests: OutgoingRequest[] = [];
  #answers: OutgoingResponse[] = [];
  #seq = 0;

  constructor(options: RaftOptions) {
    this.#options = options;
  }

  /** Returns a new sequence number, for one request or for all requests of one round. */
  readonly nextSeq = (): number => ++this.#seq;

  get empty(): boolean {
    return this.#requests.length + this.#answers.length === 0;
  }

  request(outgoing: OutgoingRequest): void {
    this.#requests.push(outgoing);
  }

  broadcast(seq: number, requestTo: (remoteId: string) => RaftRequest): void {
    const { selfId, peerIds } = this.#options;
    for (const to of peerIds) if (to !== selfId) this.request({ to, seq, request: requestTo(to) });
  }

  answer(...answers: readonly OutgoingResponse[]): void {
    this.#answers.push(...answers);
  }

  take(): { readonly requests: readonly OutgoingRequest[]; readonly answers: readonly OutgoingResponse[] } {
    const taken = { requests: this.#requests, answers: this.#answers };
    this.#requests = [];
    this.#answers = [];
    return taken;
  }
}
