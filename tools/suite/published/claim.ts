// What the records allow to be said about the patched build, and about the best stock release. Both READMEs and the results page print it.
import { type Build, byBuild, isSameBuild, isStock, patchedBuild } from '../../model/known-issues/builds.ts';
import {
  countFailovers,
  dropsTypedTopics,
  type Failover,
  type FailoverCounts,
  type MeasuredChoice,
  measuredChoices,
  unrecordedEvents,
} from '../../model/known-issues/failovers.ts';
import { type Search, type SearchTotals, totalsOf } from '../../model/known-issues/searches.ts';
import { unpatchedCauses } from '../../model/known-issues/remaining-causes.ts';
import { isDecided, type PublishedRelease } from './standing.ts';
import { ownResults } from './summary.ts';

interface Share {
  readonly losing: number;
  /** The number of those whose messages were checked. */
  readonly of: number;
  readonly unknown: number;
}

export interface Claim {
  readonly build: Build;
  /** Null if no search has a result on this build. */
  readonly search: SearchTotals | null;
  readonly failovers: FailoverCounts;
  readonly unrecorded: number;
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
  const results = published
    .filter(({ runs }) => isOwn(runs[0]!))
    .flatMap(ownResults)
    .filter((one) => one !== undefined)
    .filter(isDecided);
  const [best] = measuredChoices(failovers);
  return {
    build,
    search: search.checked + search.losses.length + search.suspected === 0 ? null : search,
    failovers: countFailovers(failovers.filter(isOwn)),
    unrecorded: failovers.some(isOwn) ? (unrecordedEvents[build.series!] ?? 0) : 0,
    scenarios: shareOf(results.map(({ loss }) => loss ?? 'no')),
    remainingCauses: unpatchedCauses().length,
    stockSearches: byBuild(searches.filter(isStock)).map((own) =>
      Object.assign(totalsOf(own), { release: own[0]!.release }),
    ),
    bestStock: best === undefined ? null : { ...best, dropsTypedTopics: dropsTypedTopics(best.release) },
  };
}

function shareOf(losses: readonly string[]): Share {
  const { yes = [], no = [], unknown = [] } = Object.groupBy(losses, (loss) => loss);
  return { losing: yes.length, of: yes.length + no.length, unknown: unknown.length };
}
