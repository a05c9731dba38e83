// What the records allow to be said about the patched build, and about the best stock release. Both READMEs and the results page print it.
import { type Build, byBuild, isSameBuild, isStock, patchedBuild } from '../../model/known-issues/builds.ts';
import {
  dropsTypedTopics,
  type Failover,
  hasLost,
  type MeasuredChoice,
  measuredChoices,
} from '../../model/known-issues/failovers.ts';
import { type Search, type SearchTotals, totalsOf } from '../../model/known-issues/searches.ts';
import { unpatchedCauses } from './remaining-causes.ts';
import { isDecided, type PublishedRelease } from './standing.ts';

interface Share {
  readonly losing: number;
  readonly of: number;
}

export interface Claim {
  readonly build: Build;
  /** Null if no fault of a search was checked on this build. */
  readonly search: SearchTotals | null;
  readonly failovers: Share;
  readonly scenarios: Share;
  readonly remainingCauses: number;
  readonly stockSearches: readonly (SearchTotals & { readonly release: string })[];
  readonly bestStock: (MeasuredChoice & { readonly dropsTypedTopics: boolean }) | null;
}

export function claimOf(
  searches: readonly Search[],
  failovers: readonly Failover[],
  published: readonly PublishedRelease[],
): Claim {
  const build = patchedBuild();
  const isOwn = (one: Build) => isSameBuild(one, build);
  const search = totalsOf(searches.filter(isOwn));
  const events = failovers.filter((one) => isOwn(one) && one.lost !== 'unknown');
  const results = [...(published.find(({ runs }) => isOwn(runs[0]!))?.standings.values() ?? [])].filter(isDecided);
  const [best] = measuredChoices(failovers);
  return {
    build,
    search: search.checked === 0 ? null : search,
    failovers: { losing: events.filter(hasLost).length, of: events.length },
    scenarios: { losing: results.filter(({ loss }) => loss === 'yes').length, of: results.length },
    remainingCauses: unpatchedCauses().length,
    stockSearches: byBuild(searches.filter(isStock)).map((own) =>
      Object.assign(totalsOf(own), { release: own[0]!.release }),
    ),
    bestStock: best === undefined ? null : { ...best, dropsTypedTopics: dropsTypedTopics(best.release) },
  };
}
