// Finds the mutants that the scenarios catch. All survivors run together, so they cost one run of the suite.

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

/** A caught mutant is switched off for the next batch. */
const batchSize = 50;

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
    if (notPassed(calm).length > 0) throw new Error(`${screen} does not pass without a mutant.`);
    for (const mutant of calm.reached) await this.#tryAlone(screen, mutant);
    for (let done = 0; done < places.length; done += batchSize) {
      onEvent({ kind: 'progress', done, total: places.length });
      let open = notPassed(await this.#attempt(places.slice(done, done + batchSize), this.#alive));
      while (open.length > 0) {
        // One mutant often fails several scenarios, and may hide another mutant in the same scenario.
        open = (await this.#trace(open[0]!)) ? notPassed(await this.#attempt(open, this.#alive)) : open.slice(1);
      }
    }
    return this.#alive.map((mutant) => ({ mutant, isReached: this.#reached.has(mutant) }));
  }

  /** Looks for the mutant that makes a scenario fail, by halving, and returns whether it has caught one. */
  async #trace(place: string): Promise<boolean> {
    const again = await this.#attempt([place], this.#alive);
    if (notPassed(again).length === 0) return false;
    let suspects = this.#alive.filter((mutant) => again.reached.has(mutant));
    if (notPassed(await this.#attempt([place], [])).length > 0) suspects = [];
    while (suspects.length > 1) {
      const half = suspects.slice(0, suspects.length >> 1);
      suspects = notPassed(await this.#attempt([place], half)).length > 0 ? half : suspects.slice(half.length);
    }
    const isCaught = suspects.length === 1 && (await this.#tryAlone(place, suspects[0]!));
    if (!isCaught) this.#options.onEvent({ kind: 'untraced', place });
    return isCaught;
  }

  async #tryAlone(place: string, mutant: number): Promise<boolean> {
    const reason = (await this.#attempt([place], [mutant])).failed.get(place);
    if (reason === undefined) return false;
    this.#alive = this.#alive.filter((other) => other !== mutant);
    this.#options.onEvent({ kind: 'caught', mutant, place, reason });
    return true;
  }

  async #attempt(places: readonly string[], active: readonly number[]): Promise<Attempt> {
    const result = await this.#options.attempt(places, active);
    for (const mutant of result.reached) this.#reached.add(mutant);
    return result;
  }
}

function notPassed({ failed, undecided }: Attempt): string[] {
  return [...failed.keys(), ...undecided];
}
