/** Measures throughput as the number of bytes in the last full second. Needs no timer. */
export class FlowMeter {
  #secondStartMs = 0;
  #bytes = 0;
  #rate = 0;

  add(bytes: number, nowMs: number): void {
    this.#roll(nowMs);
    this.#bytes += bytes;
  }

  rate(nowMs: number): number {
    this.#roll(nowMs);
    return this.#rate;
  }

  bytesThisSecond(nowMs: number): number {
    this.#roll(nowMs);
    return this.#bytes;
  }

  untilNextSecond(nowMs: number): number {
    this.#roll(nowMs);
    return this.#secondStartMs + 1000 - nowMs;
  }

  #roll(nowMs: number): void {
    const seconds = Math.floor((nowMs - this.#secondStartMs) / 1000);
    if (seconds < 1) return;
    this.#rate = seconds === 1 ? this.#bytes : 0;
    this.#bytes = 0;
    this.#secondStartMs += seconds * 1000;
  }
}
