/** Splits items into runs of neighbours, in order. */
export function runsOf<T>(items: readonly T[], continues: (run: readonly T[], item: T) => boolean): T[][] {
  const runs: T[][] = [];
  for (const item of items) {
    const run = runs.at(-1);
    if (run !== undefined && continues(run, item)) run.push(item);
    else runs.push([item]);
  }
  return runs;
}
