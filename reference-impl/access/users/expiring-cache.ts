/** A cache whose entries expire `forMs` after they are set. Keeps at most the newest `sizeMax` entries. */
export class ExpiringCache<Value> {
  readonly #values = new Map<string, { readonly value: Value; readonly untilMs: number }>();
  readonly #forMs: number;
  readonly #sizeMax: number;

  constructor(forMs: number, sizeMax: number) {
    this.#forMs = forMs;
    this.#sizeMax = sizeMax;
  }

  get(key: string, nowMs: number): Value | undefined {
    const entry = this.#values.get(key);
    return entry !== undefined && nowMs < entry.untilMs ? entry.value : undefined;
  }

  set(key: string, value: Value, nowMs: number): void {
    this.#values.delete(key);
    this.#values.set(key, { value, untilMs: nowMs + this.#forMs });
    // A Map iterates in insertion order, so the oldest entries are evicted first.
    for (const [oldest, { untilMs }] of this.#values) {
      if (nowMs < untilMs && this.#values.size <= this.#sizeMax) break;
      this.#values.delete(oldest);
    }
  }
}
