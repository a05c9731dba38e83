import type { Clock, Timer } from '../base/clock.ts';
import type { Random } from '../base/random.ts';

/** One run of a simulated process. A crash ends it permanently and cancels its pending timers. */
export interface SimulatedProcess {
  alive: boolean;
  /** The process is frozen until this time, and its timers are delayed until then. */
  frozenUntilMs: number;
}

/**
 * The process that a timer belongs to. Null means the simulation itself, which never dies or freezes. If the owner is a
 * function, it is called when the timer fires to find the process.
 */
type Owner = SimulatedProcess | null | (() => SimulatedProcess | null);

interface ScheduledCallback {
  readonly owner: Owner;
  /** The timer's callback, or null if the timer was cancelled. */
  run: (() => void) | null;
}

/** The resolution of virtual time. */
const instantMs = 5;

/**
 * A virtual clock that advances only after all due callbacks have run. The seed determines the order of callbacks
 * within one instant. As in a real event loop, a process's promises settle before its next callback runs.
 */
export class VirtualTime {
  nowMs: number;
  readonly #random: Random;
  readonly #due = new Map<number, ScheduledCallback[]>();

  constructor(random: Random, startMs = 0) {
    this.#random = random;
    this.nowMs = startMs;
  }

  /**
   * Schedules `run` after `delayMs`, but at least one step of virtual time (`instantMs`) from now. The callback is
   * dropped if its owner dies first.
   */
  after(delayMs: number, owner: Owner, run: () => void): Timer {
    const due: ScheduledCallback = { owner, run };
    this.#add(this.nowMs + Math.max(instantMs, delayMs), due);
    return {
      cancel() {
        due.run = null;
      },
    };
  }

  #add(earliestMs: number, due: ScheduledCallback): void {
    const atMs = Math.ceil(earliestMs / instantMs) * instantMs;
    const others = this.#due.get(atMs);
    if (others === undefined) this.#due.set(atMs, [due]);
    else others.push(due);
  }

  async passTo(endMs: number): Promise<void> {
    while (this.nowMs < endMs) {
      this.nowMs += instantMs;
      const due = this.#due.get(this.nowMs);
      if (due === undefined) continue;
      this.#due.delete(this.nowMs);
      await this.#run(shuffled(due, this.#random));
    }
  }

  async #run(due: readonly ScheduledCallback[]): Promise<void> {
    const busy = new Set<SimulatedProcess | null>();
    for (const timer of due) {
      if (timer.run === null) continue;
      const owner = typeof timer.owner === 'function' ? timer.owner() : timer.owner;
      if (owner !== null && !owner.alive) continue;
      if (owner !== null && owner.frozenUntilMs > this.nowMs) {
        this.#add(owner.frozenUntilMs, timer);
        continue;
      }
      if (busy.has(owner)) {
        await settled();
        busy.clear();
      }
      busy.add(owner);
      try {
        // Check for cancellation again, because other code may have run during the await.
        timer.run?.();
      } catch (thrown) {
        // Ignore errors from a process that crashed during the callback.
        if (owner === null || owner.alive) throw thrown;
      }
    }
    await settled();
  }

  clockOf(owner: SimulatedProcess): Clock {
    return {
      nowMs: () => this.nowMs,
      after: (delayMs, callback) => this.after(delayMs, owner, callback),
      every: (periodMs, callback, firstMs = periodMs) => {
        const run = () => {
          next = this.after(periodMs, owner, run);
          callback();
        };
        let next = this.after(firstMs, owner, run);
        return { cancel: () => next.cancel() };
      },
    };
  }
}

/** Waits until all promise jobs have run. Node processes the next-tick queue only when the microtask queue is empty. */
function settled(): Promise<void> {
  return new Promise((resolve) => {
    process.nextTick(resolve);
  });
}

function shuffled<T>(items: T[], random: Random): T[] {
  for (let i = items.length - 1; i > 0; i--) {
    const j = random.int(i + 1);
    [items[i], items[j]] = [items[j]!, items[i]!];
  }
  return items;
}
