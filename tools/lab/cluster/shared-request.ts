/**
 * A repeated request to one server. Each caller gets the response to a request that was sent after its call, so it
 * never sees a state from before its own last action. Callers that arrive while a request is in flight share the next
 * one.
 */
export class SharedRequest<T> {
  readonly #send: () => Promise<T>;
  #inFlight: Promise<T> | null = null;
  #next: Promise<T> | null = null;

  constructor(send: () => Promise<T>) {
    this.#send = send;
  }

  response(): Promise<T> {
    if (this.#inFlight === null) return this.#begin();
    this.#next ??= this.#inFlight.then(
      () => this.#begin(),
      () => this.#begin(),
    );
    return this.#next;
  }

  #begin(): Promise<T> {
    this.#next = null;
    const sent = this.#send().finally(() => {
      if (this.#inFlight === sent) this.#inFlight = null;
    });
    this.#inFlight = sent;
    return sent;
  }
}
