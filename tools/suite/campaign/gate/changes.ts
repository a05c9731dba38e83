// What differs between two builds, and which runs of the baseline that can affect. docs/development/gate.md gives the
// argument.
import { executionCounts, type InventoryRow, type RunTrace } from '../../../lab/host/simulated/inventory.ts';

type Traced = { readonly trace?: RunTrace };
type NumberedRow = InventoryRow & { readonly number: number };

const isInitializer = ({ name }: InventoryRow) => name.includes('.<clinit>(');
const isAnonymous = ({ name }: InventoryRow) => /\$\d+$/.test(name);
const classOf = ({ name }: InventoryRow) => name.slice(0, name.lastIndexOf('.'));

export class Changes {
  /** The changes that can affect any run, as clauses. */
  readonly everywhere: readonly string[];
  /** The classes with other fields, signatures, annotations or supertypes. */
  readonly declarations: readonly string[];
  /** The baseline's methods and classes that the build has changed or removed. */
  readonly #old: readonly NumberedRow[];
  /** The build's changed and added methods. */
  readonly #new: readonly NumberedRow[];

  /** @param others what differs besides the jars */
  constructor(build: readonly InventoryRow[], baseline: readonly InventoryRow[], others: readonly string[] = []) {
    const added = rowsMissingIn(baseline, build);
    const removed = rowsMissingIn(build, baseline);
    const formerClasses = new Set(baseline.filter(({ kind }) => kind === 'class').map(({ name }) => name));
    const reasonFor = (row: InventoryRow) => {
      if (row.kind === 'files') return `the library or resources of ${row.name}`;
      // Unchanged code can look for a class by its name.
      if (row.kind === 'class')
        return formerClasses.has(row.name) || isAnonymous(row) ? [] : `the new class ${row.name}`;
      return isInitializer(row) && formerClasses.has(classOf(row)) ? `the initializer of ${classOf(row)}` : [];
    };
    this.everywhere = [...new Set([...others, ...[...added, ...removed].flatMap(reasonFor)])];
    this.declarations = removed.filter(({ kind }) => kind === 'class').map(({ name }) => name);
    this.#old = removed.filter(({ kind }) => kind !== 'files');
    this.#new = added.filter(({ kind }) => kind === 'method');
  }

  get isEmpty(): boolean {
    return this.everywhere.length + this.#old.length + this.#new.length === 0;
  }

  /** The changed and added methods. */
  get methods(): string[] {
    return namesOf(this.#new);
  }

  /** False if the build's run with the same seed must be the same as this run of the baseline. */
  canAffect({ trace }: Traced): boolean {
    return this.everywhere.length > 0 || trace === undefined || countsOf(this.#old, trace).some(Boolean);
  }

  /**
   * Sorts runs of the baseline by how unusually often they execute the changed methods. Every cluster promotes a broker
   * once, for example, but only one that fails over does it again.
   */
  ranked<Run extends Traced>(runs: readonly Run[]): Run[] {
    const methods = this.#old.filter(({ kind }) => kind === 'method');
    const counts = runs.map(({ trace }) => countsOf(methods, trace));
    const scores = runs.map(() => 0);
    for (const column of methods.keys()) {
      const all = counts.map((row) => row[column]!);
      const surprises = new Map(Array.from(new Set(all), (count) => [count, surpriseOf(count, all)]));
      for (const [i, count] of all.entries()) scores[i]! += surprises.get(count)!;
    }
    return [...runs.keys()].sort((a, b) => scores[b]! - scores[a]!).map((i) => runs[i]!);
  }

  /** The changed methods that a run of the build executed. Those come first that the fewest other runs executed. */
  executedIn(run: Traced, others: readonly Traced[] = []): string[] {
    const counts = countsOf(this.#new, run.trace);
    const runCounts = this.#runCounts(others);
    const executed = [...this.#new.keys()].filter((i) => counts[i]! > 0);
    return namesOf(executed.sort((a, b) => runCounts[a]! - runCounts[b]!).map((i) => this.#new[i]!));
  }

  /** The changed methods that none of these runs of the build executed. */
  unexecutedIn(runs: readonly Traced[]): string[] {
    const runCounts = this.#runCounts(runs);
    return namesOf(this.#new.filter((_, i) => runCounts[i] === 0));
  }

  #runCounts(runs: readonly Traced[]): number[] {
    const counts = runs.map(({ trace }) => countsOf(this.#new, trace));
    return this.#new.map((_, i) => counts.filter((row) => row[i]! > 0).length);
  }
}

function rowsMissingIn(others: readonly InventoryRow[], rows: readonly InventoryRow[]): NumberedRow[] {
  const fingerprints = new Map(others.map(({ name, fingerprint }) => [name, fingerprint]));
  return rows.flatMap((row, number) => (fingerprints.get(row.name) === row.fingerprint ? [] : { ...row, number }));
}

function countsOf(rows: readonly NumberedRow[], trace: RunTrace | undefined): number[] {
  const counts = trace === undefined ? [] : executionCounts(trace);
  return rows.map(({ number }) => counts[number] ?? 0);
}

/** Grows as fewer runs reach this count. */
function surpriseOf(count: number, all: readonly number[]): number {
  return Math.log(all.length / all.filter((other) => other >= count).length);
}

/** As a reader would search for them in the source. Overloads share a name. */
function namesOf(methods: readonly InventoryRow[]): string[] {
  const names = methods.map(({ name }) =>
    name
      .replace(/\(.*/, '')
      .replace(/\.lambda\$(.*)\$\d+$/, (_, method) => `${method === 'null' ? '' : `.${method}`}, a lambda`)
      .replace('.<init>', ', a constructor')
      .replace('.<clinit>', ', its initializer'),
  );
  return [...new Set(names)];
}
