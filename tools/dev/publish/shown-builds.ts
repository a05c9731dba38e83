// Selects the builds that the pages show. Byteman rules only confirm a cause, so their records are left out.
import {
  type Build,
  buildName,
  byBuild,
  hasRules,
  isShownInDetail,
  isSuperseded,
} from '../../model/known-issues/builds.ts';

/** The records of each stock release, of today's patch series, and of the last fully tested one. */
export function presentBuilds<T extends Build>(records: readonly T[]): T[][] {
  return byBuild(records.filter((one) => !hasRules(one)));
}

/** The records of the other patch series, which have no rows. */
export function omittedRecords<T extends Build>(records: readonly T[]): T[] {
  return records.filter((one) => !isShownInDetail(one) && !hasRules(one));
}

export const shownName = (build: Build): string =>
  buildName(build) + (isSuperseded(build) ? ' (an earlier series)' : '');
