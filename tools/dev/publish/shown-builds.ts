// Selects the builds that the pages show. Records of runs with Byteman rules are left out, because those rules only
// serve to confirm a cause.
import {
  type Build,
  groupByCurrentBuild,
  hasBytemanRules,
  hasOutdatedPatches,
} from '../../model/known-issues/builds.ts';

/** Groups records by build, and keeps only the stock releases and the current patch series. */
export function recordsByShownBuild<T extends Build>(records: readonly T[]): T[][] {
  return groupByCurrentBuild(records.filter((record) => !hasBytemanRules(record)));
}

/** The records of withdrawn patch series, which the pages do not name. */
export function withdrawnRecords<T extends Build>(records: readonly T[]): T[] {
  return records.filter((record) => hasOutdatedPatches(record) && !hasBytemanRules(record));
}
