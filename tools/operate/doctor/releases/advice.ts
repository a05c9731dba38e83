// The one place that chooses a release. `releases`, the doctor and `rehearse` only print its result.
import { compare, lt, major } from 'semver';
import { memoized } from '../../../base/memoized.ts';
import type { Shape } from '../../../model/comparison/choice-text.ts';
import { ConfFile } from '../../../model/deployment/conf-file.ts';
import type { Deployment } from '../../../model/deployment/deployment.ts';
import { dataKeysOf } from '../analysis/moved-data.ts';
import { comparedReleases } from './better-release.ts';
import { asRelease, loneMastersOf } from './known-issues.ts';
import { type PlanGap, planGapsOf } from './plan-gaps.ts';
import { releaseToTake } from './severity.ts';
import type { ReleaseHits } from './release-hits.ts';
import { asControllerModeDeployment, entersControllerMode, withPreparedMode } from './upgraded-files.ts';

export const goals = ['controller-mode', 'new-release'] as const;
export type Goal = (typeof goals)[number];

export interface Advice {
  /** The release that runs now. */
  readonly from: string;
  /** True if the running release is unknown, and `from` is only the basis of the comparison. */
  readonly isFromUnknown?: boolean;
  readonly best: ReleaseHits;
  /** The compared releases, newest first. */
  readonly releases: readonly ReleaseHits[];
  /** Whether the brokers use controller mode now, will after the upgrade, or stay outside it. */
  readonly controllerMode: 'kept' | 'entered' | 'unused';
  /** The measured kind of group that the files resemble after the move. */
  readonly shape: Shape | null;
  readonly hasBrokers: boolean;
  /** True if another server runs an older release than the brokers, so that it cannot stay as it is. */
  readonly hasOlderServers: boolean;
  /** The keys that the files must set first, or `best` will not find the servers' data. */
  readonly dataKeys: readonly string[];
  /** Why `rehearse` has no plan for the move to `best`. */
  readonly planGaps: readonly PlanGap[];
  /** The masters that count as single brokers only because no file of a slave was given. */
  readonly loneMasters: readonly ConfFile[];
}

/**
 * Recommends a release for the files as the upgrade would leave them. Null if no release from `from` on is known.
 * @param goal the kind of upgrade or, if it has been planned, the files after it
 */
export function adviceFor(present: Deployment, from: string, goal?: Goal | Deployment): Advice | null {
  const migrates = goal === undefined ? entersControllerMode(present) : goal === 'controller-mode';
  const planned =
    typeof goal === 'object'
      ? goal
      : migrates
        ? asControllerModeDeployment(asRelease(present, from))
        : withPreparedMode(present);
  const releases = comparedReleases(planned, from, present);
  if (releases.every(({ isOlder }) => isOlder === true)) return null;
  const before = present.controllerModeBrokers.some(({ facts }) => major(facts.from ?? facts.version) >= 5);
  const after = planned.controllerModeBrokers.length > 0;
  const controllerMode = after ? (before ? 'kept' : 'entered') : 'unused';
  const oldest = oldestRelease(present.files);
  const best = releaseToTake(releases)!;
  return {
    from,
    best,
    releases,
    controllerMode,
    shape: best.layout === undefined ? shapeWithoutControllers(planned) : best.layout,
    hasBrokers: planned.brokers.length > 0,
    hasOlderServers: oldest !== null && lt(oldest, runningRelease(present) ?? from),
    loneMasters: controllerMode === 'entered' ? [] : loneMastersOf(present),
    dataKeys: dataKeysFor(present, from, best.version),
    planGaps: planGapsOf(present, best, migrates && controllerMode === 'entered'),
  };
}

function shapeWithoutControllers({ brokers }: Deployment): Shape | null {
  if (brokers.some((one) => one.flag('enableDLegerCommitLog'))) return 'dledger';
  return brokers.some((one) => one.text('brokerRole') === 'SYNC_MASTER') ? 'fixed' : null;
}

function dataKeysFor(present: Deployment, from: string, version: string): string[] {
  // Controllers that no broker uses yet have no data.
  const keys = (entersControllerMode(present) ? present.brokers : present.files).flatMap((file) =>
    dataKeysOf(new ConfFile({ ...file.facts, version }), oldestRelease([file]) ?? from),
  );
  return [...new Set(keys)];
}

/**
 * The release that the input names as running; null if it names none. The brokers decide, as in a rehearsal: they have the stores,
 * and other servers are often left on an older release.
 */
export function runningRelease({ brokers, files }: Deployment): string | null {
  return oldestRelease(brokers.length > 0 ? brokers : files);
}

function oldestRelease(files: readonly ConfFile[]): string | null {
  const named = files.flatMap(({ facts }) => facts.from ?? (facts.versionGiven ? facts.version : []));
  return named.sort(compare)[0] ?? null;
}

/** `adviceFor` the release that the input names; null if it names none. */
export const adviceOn = memoized((deployment: Deployment): Advice | null => {
  const from = runningRelease(deployment);
  return from === null ? null : adviceFor(deployment, from);
});
