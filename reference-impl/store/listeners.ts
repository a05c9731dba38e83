/**
 * A list of change listeners that is not re-entrant: if a listener causes another change, all listeners run again
 * afterwards.
 */
export class ChangeListeners {
  readonly #all: (() => void)[] = [];
  #notifying = false;
  #again = false;

  add(listener: () => void): void {
    this.#all.push(listener);
  }

  notify(): void {
    this.#again = true;
    if (this.#notifying) return;
    this.#notifying = true;
    try {
      while (this.#again) {
        this.#again = false;
        for (const listener of this.#all) listener();
      }
    } finally {
      this.#notifying = false;
    }
  }
}
