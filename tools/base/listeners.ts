/**
 * The listeners of one event. Adding a listener never replaces another, so a later step of a scenario cannot disable a
 * check that an earlier step installed.
 */
export class Listeners<Arguments extends unknown[] = [], Result = void> {
  readonly #all = new Set<(...event: Arguments) => Result>();

  /** Adding the same function again has no effect. */
  add(listener: (...event: Arguments) => Result): void {
    this.#all.add(listener);
  }

  /** Calls the listeners in the order in which they were added, and returns their results. */
  notify(...event: Arguments): Result[] {
    return Array.from(this.#all, (listener) => listener(...event));
  }
}
