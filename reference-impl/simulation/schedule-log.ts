import type { VirtualTime } from './virtual-time.ts';

const linesMax = 80;
const charactersMax = 300;

/** A log of a schedule's most recent events, which is printed when the schedule fails. */
export class ScheduleLog {
  readonly lines: string[] = [];
  readonly #time: VirtualTime;
  readonly #startMs: number;

  constructor(time: VirtualTime) {
    this.#time = time;
    this.#startMs = time.nowMs;
  }

  /** Simulated time since the schedule started. */
  get ms(): number {
    return this.#time.nowMs - this.#startMs;
  }

  add(text: string): void {
    this.lines.push(`${String(this.ms).padStart(6)} ms  ${text.slice(0, charactersMax)}`);
    if (this.lines.length > linesMax) this.lines.shift();
  }
}
