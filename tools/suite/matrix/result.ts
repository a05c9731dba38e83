import type { Outcome } from '../../base/verdict.ts';
import type { StateOutcome } from '../../lab/upgrade/rollout/states.ts';
import type { Visit } from '../../lab/upgrade/rollout/visits.ts';
import type { Shard, Verdict } from '../report/types.ts';

/** Where a cell's verdict came from. The last four values mean that the cell has no verdict. */
export const cellSources = ['played', 'cache', 'left out', 'other shard', 'interrupted', 'not startable'] as const;
export type CellSource = (typeof cellSources)[number];

/** The result of one scenario: a cell of a table, or a walk through the states of a rollout. */
export interface MatrixEntry {
  readonly requirement: string;
  /** The scenario's id. Absent for a cell of the guide's table, which its requirement identifies. */
  readonly scenario?: string;
  readonly verdict: Verdict | null;
  /** What the verdict means for the run, given `--known-failing`. Absent without a verdict. */
  readonly outcome?: Outcome;
  readonly knownIssues?: readonly string[];
  /** True if the scenario failed before it tested anything, because its servers did not start. */
  readonly didNotStart?: true;
  readonly source: CellSource;
  readonly seconds: number | null;
  /** Why the scenario did not pass or could not start. */
  readonly reason: string | null;
  /** A link to the scenario in the line-up's report, relative to the matrix's folder. Null if it was not run. */
  readonly evidence: string | null;
}

export interface MatrixCell extends MatrixEntry {
  /** The cell's broker setup. This field and `nameservers` are keys of the line-up's compatibility table. */
  readonly broker: string;
  readonly nameservers: string;
  readonly documented: string;
  /** The outcome on the reference server, or null if that has not run the cell. */
  readonly reference: string | null;
  readonly observed: string | null;
  /**
   * The time from the master's failure to a stock client's first send acknowledged by another broker. Null if there was
   * no such failover.
   */
  readonly recoveryMs: number | null;
}

export interface MatrixWalk extends MatrixEntry {
  readonly walk: string;
  readonly title: string;
  /** The first has no change, and the last has all. */
  readonly states: readonly MatrixState[];
}

export interface MatrixState extends Pick<Visit, 'from' | 'wayBack' | 'reasons' | 'avoided'> {
  readonly id: string;
  readonly changes: readonly string[];
  /** The release or mode of the servers, such as `{ master: 'old', slave: 'new' }`. */
  readonly parts: Readonly<Record<string, string>>;
  readonly expected: StateOutcome;
  /** Null if the walk did not reach the state. */
  readonly observed: StateOutcome | null;
  readonly verdict: Verdict | null;
}

export interface MatrixLineUp {
  readonly name: string;
  readonly target: string;
  /** The old release, if the line-up runs `matrix/rolling.yaml` instead of `matrix/compatibility.yaml`. */
  readonly guest?: string;
  readonly roles: Readonly<Record<string, string>>;
  /** The stock client that ran in addition to the lab's own, or null. */
  readonly client: string | null;
  /** Name and version of each target file, by its path in `target` and `roles`. */
  readonly titles?: Readonly<Record<string, string>>;
  readonly profile: string;
  readonly versions: Readonly<Record<string, string>>;
  /** The folder of the line-up's report, relative to the matrix's folder. */
  readonly folder: string;
  readonly cells: readonly MatrixCell[];
  /** Absent for a line-up with a stock client, or with targets for single roles. */
  readonly walks?: readonly MatrixWalk[];
}

export const matrixSchema = 2;

/** The contents of `matrix.json`. Times are in ms. */
export interface Matrix {
  readonly schema: typeof matrixSchema;
  /** Derived from the cells when the file is written. */
  readonly outcome?: Outcome;
  readonly run: string;
  readonly seed: number;
  /** The hash of the suite: features, lab and known issues. It is equal in all shards of a matrix. */
  readonly judge: string;
  readonly startedMs: number;
  readonly durationMs: number;
  readonly shard: Shard | null;
  /** Null if there was no time limit. */
  readonly budget: MatrixTimeBudget | null;
  /** The reference line-up, if any, comes first, although it runs after the named pairs. */
  readonly lineUps: readonly MatrixLineUp[];
}

export interface MatrixTimeBudget {
  readonly seconds: number;
  /** The coverage goals that no tested cell meets, such as `apache:5.5.0 as controller`. */
  readonly uncovered: readonly string[];
}

export function allEntries({ lineUps }: Pick<Matrix, 'lineUps'>): MatrixEntry[] {
  return lineUps.flatMap(({ cells, walks = [] }) => [...cells, ...walks]);
}

export function allCells({
  lineUps,
}: Pick<Matrix, 'lineUps'>): { readonly lineUp: MatrixLineUp; readonly cell: MatrixCell }[] {
  return lineUps.flatMap((lineUp) => lineUp.cells.map((cell) => ({ lineUp, cell })));
}
