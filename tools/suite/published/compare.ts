import { lte } from 'semver';
import { inheritedRelease } from '../../lab/targets/target.ts';
import type { Targets } from '../../lab/targets/targets.ts';
import { listedReleases, newestFirst } from '../../model/known-issues/apache-releases.ts';
import type { RecordedResult } from '../../model/known-issues/recorded-results.ts';
import type { PublishedChange, ScenarioResult } from '../report/types.ts';
import { compactResult } from './record.ts';
import { hasFailed, isDecided, type PublishedRelease, publishedReleases, type Standing } from './standing.ts';

/**
 * Returns a function that adds to a result its comparison with the published release nearest to the tested brokers. It
 * adds nothing if they are not derived from an Apache release, or to a user's own scenario.
 */
export function comparerOf(
  targets: Targets,
  published = publishedReleases(),
): (result: ScenarioResult) => ScenarioResult {
  const version = inheritedRelease(targets.of('broker', 'new'));
  const baseline = version === null ? undefined : nearestTo(version, published);
  return (result) => {
    if (baseline === undefined || result.id === undefined || !result.uri.startsWith('features/')) return result;
    const before = baseline.standings.get(result.id);
    const change = changeOf(before, compactResult(result));
    return { ...result, published: { release: baseline.release, verdict: before?.verdict ?? null, change } };
  };
}

/** The one with the fewest releases in between. Of two equally near, the older. */
function nearestTo(version: string, published: readonly PublishedRelease[]): PublishedRelease | undefined {
  const order = newestFirst([...new Set([version, ...listedReleases(), ...published.map(({ release }) => release)])]);
  const distance = ({ release }: PublishedRelease) =>
    Math.abs(order.indexOf(release) - order.indexOf(version)) + (lte(release, version) ? 0 : 0.5);
  return published.toSorted((a, b) => distance(a) - distance(b))[0];
}

export function changeOf(before: Standing | undefined, now: RecordedResult): PublishedChange {
  if (before === undefined || !isDecided(before) || !isDecided(now)) return 'not-compared';
  if (!hasFailed(now)) {
    if (!hasFailed(before)) return 'unchanged';
    return before.dependsOnTiming ? 'passed-this-time' : 'fixed';
  }
  const isNew =
    (now.lost === true && before.lost !== true) ||
    (now.verdict === 'fail' && now.failure !== before.failure) ||
    (now.issues ?? []).some((id) => !before.allIssues.includes(id));
  return isNew ? 'new-failure' : 'unchanged';
}
