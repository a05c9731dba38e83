// Finds the mutants that the scenarios catch. All survivors run together, so they cost one run of the suite.
import pLimit from 'p-limit';
import pMap from 'p-map';

export interface Attempt {
  /** The reason of each scenario that has failed, by its place. The quickest comes first. */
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

/** A caught mutant is switched off for the next batch. Batches grow only while few of their scenarios fail. */
const firstBatchSize = 14;
const batchSizeMax = 112;
/** A failing scenario mostly waits for its timeout, so many attempts can share the cores. */
const attemptsAtATime = 8;
const tracesAtATime = 3;
const partsOfSuspects = 4;

export class Hunt {
  readonly #options: HuntOptions;
  readonly #reached = new Set<number>();
  readonly #limit = pLimit(attemptsAtATime);
  #alive: readonly number[];

  constructor(options: HuntOptions) {
    this.#options = options;
    this.#alive = options.mutants;
  }

  async run(): Promise<Survivor[]> {
    const { screen, places, onEvent } = this.#options;
    const calm = await this.#attempt([screen], []);
    if (!isPassed(calm)) throw new Error(`${screen} does not pass without a mutant.`);
    await pMap(calm.reached, (mutant) => this.#narrow(screen, [mutant]));
    const waiting = mixed(places);
    let batchSize = firstBatchSize;
    while (waiting.length > 0) {
      onEvent({ kind: 'progress', done: places.length - waiting.length, total: places.length });
      const batch = waiting.splice(0, batchSize);
      const { failed, undecided } = await this.#attempt(batch, this.#alive);
      const open = [...failed.keys(), ...undecided];
      await pMap(open.splice(0, tracesAtATime), (place) => this.#trace(place));
      // One mutant often fails many scenarios, so the others run again without those that were just caught.
      waiting.push(...open);
      if (open.length === 0) batchSize = Math.min(2 * batchSize, batchSizeMax);
    }
    return this.#alive.map((mutant) => ({ mutant, isReached: this.#reached.has(mutant) }));
  }

  /** Looks for the mutants that make a scenario fail. */
  async #trace(place: string): Promise<void> {
    const alive = this.#alive;
    const calm = await this.#attempt([place], []);
    const suspects = alive.filter((mutant) => calm.reached.has(mutant));
    if (isPassed(calm) && (await this.#narrowParts(place, suspects))) return;
    const again = await this.#attempt([place], this.#alive);
    if (!isPassed(again)) this.#options.onEvent({ kind: 'untraced', place });
  }

  async #narrowParts(place: string, suspects: readonly number[]): Promise<boolean> {
    const parts = Map.groupBy(suspects, (_, index) => index % partsOfSuspects).values();
    return (await pMap(parts, (part) => this.#narrow(place, part))).includes(true);
  }

  /** Returns whether one of these mutants alone makes the scenario fail. */
  async #narrow(place: string, mutants: readonly number[]): Promise<boolean> {
    // Another trace may have caught some of them meanwhile.
    const suspects = mutants.filter((mutant) => this.#alive.includes(mutant));
    if (suspects.length === 0) return false;
    const attempt = await this.#attempt([place], suspects);
    if (suspects.length > 1) return !isPassed(attempt) && (await this.#narrowParts(place, suspects));
    const mutant = suspects[0]!;
    const reason = attempt.failed.get(place);
    // A scenario can fail once by chance on a busy machine.
    if (reason === undefined || isPassed(await this.#attempt([place], suspects))) return false;
    if (this.#alive.includes(mutant)) this.#options.onEvent({ kind: 'caught', mutant, place, reason });
    this.#alive = this.#alive.filter((other) => other !== mutant);
    return true;
  }

  async #attempt(places: readonly string[], active: readonly number[]): Promise<Attempt> {
    const result = await this.#limit(this.#options.attempt, places, active);
    for (const mutant of result.reached) this.#reached.add(mutant);
    return result;
  }
}

function isPassed({ failed, undecided }: Attempt): boolean {
  return failed.size + undecided.length === 0;
}

/** Neighbours fail for the same reason, so each batch takes its scenarios from all features. */
function mixed(places: readonly string[]): string[] {
  const stride = Math.ceil(places.length / firstBatchSize);
  return [...Map.groupBy(places, (_, index) => index % stride).values()].flat();
}
