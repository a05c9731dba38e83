// Selects the builds that the pages show. Byteman rules only confirm a cause, so their records are left out.
import { type Build, byBuild, hasRules, isSuperseded } from '../../model/known-issues/builds.ts';

/** The records of each stock release, and of today's patch series. */
export function presentBuilds<T extends Build>(records: readonly T[]): T[][] {
  return byBuild(records.filter((record) => !hasRules(record)));
}

/** The records of withdrawn patch series, which the pages do not name. */
export function withdrawnRecords<T extends Build>(records: readonly T[]): T[] {
  return records.filter((record) => isSuperseded(record) && !hasRules(record));
}
