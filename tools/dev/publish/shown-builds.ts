// Selects the builds that the pages show. Records of runs with Byteman rules are left out, because those rules only
// serve to confirm a cause.
import { type Build, groupByCurrentBuild, hasBytemanRules } from '../../model/known-issues/builds.ts';

/** Groups records by build, and keeps only the stock releases and the current patch series. */
export function recordsByShownBuild<T extends Build>(records: readonly T[]): T[][] {
  return groupByCurrentBuild(records.filter((record) => !hasBytemanRules(record)));
}
