/**
 * Splits items into groups of consecutive items, in order. An item joins the current group if `continues` returns true,
 * and otherwise starts a new group.
 */
export function groupConsecutive<T>(items: readonly T[], continues: (run: readonly T[], item: T) => boolean): T[][] {
  const runs: T[][] = [];
  for (const item of items) {
    const run = runs.at(-1);
    if (run !== undefined && continues(run, item)) run.push(item);
    else runs.push([item]);
  }
  return runs;
}
