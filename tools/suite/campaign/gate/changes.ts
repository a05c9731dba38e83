// Finds what differs between two builds, and which of the baseline's runs those changes can affect.
// docs/development/gate.md explains why this is sound.
import { executionCounts, type InventoryRow, type SimulationRunTrace } from '../../../lab/host/simulated/inventory.ts';

type Traced = { readonly trace?: SimulationRunTrace };
type NumberedRow = InventoryRow & { readonly number: number };

const isInitializer = ({ name }: InventoryRow) => name.includes('.<clinit>(');
const isAnonymous = ({ name }: InventoryRow) => /\$\d+$/.test(name);
const classOf = ({ name }: InventoryRow) => name.slice(0, name.lastIndexOf('.'));

export class BuildChanges {
  /** The changes that can affect any run, each as a phrase such as `the new class X`. */
  readonly everywhere: readonly string[];
  /** The classes whose fields, signatures, annotations or supertypes differ between the builds. */
  readonly declarations: readonly string[];
  /** The baseline's methods and classes that the build has changed or removed. */
  readonly #old: readonly NumberedRow[];
  /** The build's changed and added methods. */
  readonly #new: readonly NumberedRow[];

  /**
   * Compares the inventories of the two builds.
   * @param others descriptions of any differences outside the jars
   */
  constructor(build: readonly InventoryRow[], baseline: readonly InventoryRow[], others: readonly string[] = []) {
    const added = rowsMissingIn(baseline, build);
    const removed = rowsMissingIn(build, baseline);
    const formerClasses = new Set(baseline.filter(({ kind }) => kind === 'class').map(({ name }) => name));
    const reasonFor = (row: InventoryRow) => {
      if (row.kind === 'files') return `the library or resources of ${row.name}`;
      // A new class can affect any run, because unchanged code can look up a class by name.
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

  /**
   * Whether the changes can affect this run of the baseline. If false, the build's run with the same seed is certain to
   * be identical.
   */
  canAffect({ trace }: Traced): boolean {
    return this.everywhere.length > 0 || trace === undefined || countsOf(this.#old, trace).some(Boolean);
  }

  /**
   * Sorts the baseline's runs so that those which execute the changed methods unusually often come first. For example,
   * every cluster promotes a broker once, but only a cluster that fails over does so again.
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

  /**
   * Returns the changed methods that a run of the build executed. The methods executed by the fewest other runs come
   * first.
   */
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

function countsOf(rows: readonly NumberedRow[], trace: SimulationRunTrace | undefined): number[] {
  const counts = trace === undefined ? [] : executionCounts(trace);
  return rows.map(({ number }) => counts[number] ?? 0);
}

/** Measures how unusual an execution count is. The fewer runs reach this count, the higher the result. */
function surpriseOf(count: number, all: readonly number[]): number {
  return Math.log(all.length / all.filter((other) => other >= count).length);
}

/** Returns the methods' names in the form that a reader would search for in the source. Overloads share one name. */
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
