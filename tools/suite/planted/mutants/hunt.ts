// Finds the mutants that the scenarios catch. All survivors run together, so they cost one run of the suite.
import pMap from 'p-map';

export interface Attempt {
  /** The reason of each scenario that has failed, by its place. */
  readonly failed: ReadonlyMap<string, string>;
  /** The places of the scenarios that had no verdict. */
  readonly undecided: readonly string[];
  /** The mutants whose code ran. */
  readonly reached: ReadonlySet<number>;
}

export type HuntEvent =
  | { readonly kind: 'caught'; readonly mutant: number; readonly place: string; readonly reason: string }
  /** A scenario did not pass, but no single mutant makes it fail. It proves nothing about the survivors. */
  | { readonly kind: 'untraced'; readonly place: string }
  | { readonly kind: 'progress'; readonly done: number; readonly total: number };

export interface HuntOptions {
  readonly mutants: readonly number[];
  /** A short scenario that each mutant first meets alone. A mutant that breaks every cluster would spoil all others. */
  readonly screen: string;
  readonly places: readonly string[];
  /** Runs scenarios with some mutants switched on. */
  readonly attempt: (places: readonly string[], active: readonly number[]) => Promise<Attempt>;
  readonly onEvent: (event: HuntEvent) => void;
}

export interface Survivor {
  readonly mutant: number;
  readonly isReached: boolean;
}

/** A caught mutant is switched off for the next batch. Most are caught early, so later batches are larger. */
const firstBatchSize = 14;
const batchSizeMax = 140;
/** A single scenario mostly waits, so several attempts can share the cores. */
const attemptsAtATime = 4;

export class Hunt {
  readonly #options: HuntOptions;
  readonly #reached = new Set<number>();
  #alive: readonly number[];

  constructor(options: HuntOptions) {
    this.#options = options;
    this.#alive = options.mutants;
  }

  async run(): Promise<Survivor[]> {
    const { screen, places, onEvent } = this.#options;
    const calm = await this.#attempt([screen], []);
    if (!isPassed(calm)) throw new Error(`${screen} does not pass without a mutant.`);
    await pMap(calm.reached, (mutant) => this.#narrow(screen, [mutant]), { concurrency: attemptsAtATime });
    for (let done = 0; done < places.length;) {
      onEvent({ kind: 'progress', done, total: places.length });
      const batch = places.slice(done, done + Math.min(firstBatchSize + done, batchSizeMax));
      await this.#clear(batch);
      done += batch.length;
    }
    return this.#alive.map((mutant) => ({ mutant, isReached: this.#reached.has(mutant) }));
  }

  /** Traces the failures of these scenarios. One mutant often fails many, so the rest run again after each step. */
  async #clear(places: readonly string[]): Promise<void> {
    const { failed, undecided } = await this.#attempt(places, this.#alive);
    const open = [...failed.keys(), ...undecided];
    // The first and the last are the least likely to have the same cause.
    const traced = new Set([...open.slice(0, 1), ...open.slice(-1)]);
    await pMap(traced, (place) => this.#trace(place));
    if (open.length > traced.size) await this.#clear(open.slice(1, -1));
  }

  /** Looks for the mutants that make a scenario fail. */
  async #trace(place: string): Promise<void> {
    const alive = this.#alive;
    const [again, calm] = await Promise.all([this.#attempt([place], alive), this.#attempt([place], [])]);
    if (isPassed(again)) return;
    const suspects = alive.filter((mutant) => again.reached.has(mutant));
    const isTraced = isPassed(calm) && (await this.#narrowParts(place, suspects));
    if (!isTraced) this.#options.onEvent({ kind: 'untraced', place });
  }

  async #narrowParts(place: string, suspects: readonly number[]): Promise<boolean> {
    const parts = Map.groupBy(suspects, (_, index) => index % attemptsAtATime).values();
    return (await pMap(parts, (part) => this.#narrow(place, part))).includes(true);
  }

  /** Returns whether one of these mutants alone makes the scenario fail. */
  async #narrow(place: string, suspects: readonly number[]): Promise<boolean> {
    const attempt = await this.#attempt([place], suspects);
    if (suspects.length > 1) return !isPassed(attempt) && (await this.#narrowParts(place, suspects));
    const mutant = suspects[0]!;
    const reason = attempt.failed.get(place);
    if (reason === undefined) return false;
    if (this.#alive.includes(mutant)) this.#options.onEvent({ kind: 'caught', mutant, place, reason });
    this.#alive = this.#alive.filter((other) => other !== mutant);
    return true;
  }

  async #attempt(places: readonly string[], active: readonly number[]): Promise<Attempt> {
    const result = await this.#options.attempt(places, active);
    for (const mutant of result.reached) this.#reached.add(mutant);
    return result;
  }
}

function isPassed({ failed, undecided }: Attempt): boolean {
  return failed.size + undecided.length === 0;
}
