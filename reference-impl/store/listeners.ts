/**
 * A list of change listeners that is not re-entrant: if a listener causes another change, all listeners run again
 * afterwards.
 */
export class Listeners {
  readonly #all: (() => void)[] = [];
  #telling = false;
  #again = false;

  add(listener: () => void): void {
    this.#all.push(listener);
  }

  notify(): void {
    this.#again = true;
    if (this.#telling) return;
    this.#telling = true;
    try {
      while (this.#again) {
        this.#again = false;
        for (const listener of this.#all) listener();
      }
    } finally {
      this.#telling = false;
    }
  }
}
