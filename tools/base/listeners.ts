/** The listeners of one event. Adding one never replaces another, so the order of steps cannot weaken a test. */
export class Listeners<Arguments extends unknown[] = [], Result = void> {
  readonly #all: ((...event: Arguments) => Result)[] = [];

  add(listener: (...event: Arguments) => Result): void {
    this.#all.push(listener);
  }

  /** Calls the listeners in the order in which they were added, and returns their results. */
  notify(...event: Arguments): Result[] {
    return this.#all.map((listener) => listener(...event));
  }
}
