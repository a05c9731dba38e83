import { cellName } from '../report/compatibility.ts';
import { itemsOfShard } from '../report/scenarios/shards.ts';
import type { Shard } from '../report/types.ts';
import type { CellState, CellStates } from './assemble.ts';
import type { CellResult } from './cache.ts';
import { type CoverageSelection, selectCoverageWithinBudget } from './covering.ts';
import { splitNamedAndComparisons } from './line-up.ts';
import type { PlannedLineUp, PlannedEntry } from './work.ts';

export interface MatrixLimits {
  /** The shard to run. Null runs the whole matrix. */
  readonly shard: Shard | null;
  /** The time limit in seconds, or null. */
  readonly budget: number | null;
}

export interface InitialCellPlan {
  /** The cells that will not be run: those of other shards, cached ones, and those beyond the budget. */
  readonly progress: CellStates;
  readonly todo: ReadonlySet<string>;
}

/**
 * Decides for each distinct cell whether to run it.
 * @param find looks up a cached result
 */
export function planCellsToRun(
  planned: readonly PlannedLineUp[],
  find: (key: string) => CellResult | null,
  { shard, budget }: MatrixLimits,
): InitialCellPlan {
  const all = distinct(planned);
  // Split by durations and names only, so that every machine gets the same shards regardless of its JDK and cache.
  const mine = new Set(shard === null ? all : itemsOfShard(all, shard));
  const tested = new Map([...mine].map((work) => [work, work.isCacheable ? find(work.key) : null] as const));
  const open = [...mine].filter((work) => tested.get(work) === null);
  const before = [...mine].filter((work) => !open.includes(work));
  const shown = new Set(before.flatMap(({ facets }) => facets));
  const { chosen, leftOut } = coverNamedFirst(planned, open, budget ?? Number.POSITIVE_INFINITY, shown);
  const progress = new Map<string, CellState>();
  for (const { key } of all.filter((work) => !mine.has(work)))
    progress.set(key, { source: 'other shard', tested: null });
  for (const work of before) progress.set(work.key, { source: 'cache', tested: tested.get(work)! });
  for (const { key } of leftOut) progress.set(key, { source: 'left out', tested: null });
  return { progress, todo: new Set(chosen.map(({ key }) => key)) };
}

/**
 * Returns the keys in `todo` whose cells fit into `seconds`. It prefers cells that cover something which the results so
 * far do not.
 */
export function cellsFittingTimeLeft(
  planned: readonly PlannedLineUp[],
  progress: CellStates,
  { todo, seconds }: { readonly todo: ReadonlySet<string>; readonly seconds: number },
): ReadonlySet<string> {
  const open = distinct(planned).filter(({ key }) => todo.has(key) && !progress.has(key));
  const { chosen } = coverNamedFirst(planned, open, seconds, shownBy(progress, planned));
  return new Set(chosen.map(({ key }) => key));
}

export function uncoveredFacets(progress: CellStates, planned: readonly PlannedLineUp[]): string[] {
  const shown = shownBy(progress, planned);
  return [...new Set(distinct(planned).flatMap(({ facets }) => facets))].filter((facet) => !shown.has(facet));
}

/**
 * Chooses the cells that fit into the time budget. Comparisons with the reference server get time only if every cell
 * of the named releases fits.
 */
function coverNamedFirst(
  planned: readonly PlannedLineUp[],
  open: readonly PlannedEntry[],
  seconds: number,
  shown: ReadonlySet<string>,
): CoverageSelection<PlannedEntry> {
  const named = new Set(splitNamedAndComparisons(planned).named.flatMap(({ work }) => work.map(({ key }) => key)));
  const first = selectCoverageWithinBudget(
    open.filter(({ key }) => named.has(key)),
    seconds,
    shown,
  );
  const left = first.leftOut.length > 0 ? 0 : first.chosen.reduce((rest, item) => rest - item.seconds, seconds);
  const covered = new Set([...shown, ...first.chosen.flatMap(({ facets }) => facets)]);
  const last = selectCoverageWithinBudget(
    open.filter(({ key }) => !named.has(key)),
    left,
    covered,
  );
  return { chosen: [...first.chosen, ...last.chosen], leftOut: [...first.leftOut, ...last.leftOut] };
}

function shownBy(progress: CellStates, planned: readonly PlannedLineUp[]): ReadonlySet<string> {
  const tested = distinct(planned).filter(({ key }) => progress.get(key)?.tested);
  return new Set(tested.flatMap(({ facets }) => facets));
}

/**
 * Returns the cells, deduplicated by key. Each cell gets the coverage goals (`facets`) of every line-up that shares it.
 */
function distinct(planned: readonly PlannedLineUp[]): (PlannedEntry & { readonly name: string })[] {
  const named = planned.flatMap(({ name, work }) =>
    work.map((item) => Object.assign({}, item, { name: `${name} ${cellName(item.cell)}` })),
  );
  return [...Map.groupBy(named, ({ key }) => key).values()].map((same) => {
    const facets = [...new Set(same.flatMap((work) => work.facets))];
    return Object.assign({}, same[0]!, { facets });
  });
}
