import { type DataVersion, sameDataVersion } from '../../remoting/bodies/data-version.ts';

const keptMax = 10_000;

/** Records which names changed at each table version, so that a slave can be sent only the differences. */
export class RecentChanges {
  #changes: { readonly from: DataVersion; readonly names: readonly string[] }[] = [];

  /**
   * Records the names that one change affected.
   * @param from the table's version before the change
   */
  add(from: DataVersion, names: readonly string[]): void {
    if (this.#changes.length === keptMax) this.#changes = this.#changes.slice(keptMax / 2);
    this.#changes.push({ from, names });
  }

  /** Clears the history. Called after a change for which the affected names are not known. */
  forget(): void {
    this.#changes = [];
  }

  /** The names changed since `version`, or null if that version is not in the history. */
  since(version: DataVersion): ReadonlySet<string> | null {
    const first = this.#changes.findLastIndex(({ from }) => sameDataVersion(from, version));
    return first === -1 ? null : new Set(this.#changes.slice(first).flatMap(({ names }) => names));
  }
}
