// Compares the running release with another for a user's files. It chooses no release: a test can prove a loss, but
// not safety.
import { compare, lt, major } from 'semver';
import { memoized } from '../../../base/memoized.ts';
import type { Shape } from '../../../model/comparison/outcome-text.ts';
import { ConfFile } from '../../../model/deployment/conf-file.ts';
import type { Deployment } from '../../../model/deployment/deployment.ts';
import { dataKeysOf } from '../analysis/moved-data.ts';
import { comparedReleases, layoutOf } from './compared-releases.ts';
import { asRelease, issueHitsOf, loneMastersOf } from './known-issues.ts';
import { type PlanGap, planGapsOf } from './plan-gaps.ts';
import type { ReleaseHits } from './release-hits.ts';
import { asControllerModeDeployment, entersControllerMode, withPreparedMode } from './upgraded-files.ts';

export const goals = ['controller-mode', 'new-release'] as const;
export type Goal = (typeof goals)[number];

export interface Advice {
  /** The release that runs now. */
  readonly from: string;
  /** The release that `from` is compared with: the one that the user named, or else the newest. */
  readonly target: ReleaseHits;
  /** The compared releases, newest first. */
  readonly releases: readonly ReleaseHits[];
  /** Whether the brokers use controller mode now, will after the upgrade, or stay outside it. */
  readonly controllerMode: 'kept' | 'entered' | 'unused';
  /** The measured kind of group that the files resemble after the move. */
  readonly shape: Shape | null;
  readonly hasBrokers: boolean;
  /** True if another server runs an older release than the brokers. */
  readonly hasOlderServers: boolean;
  /** The keys that the files must set first, or `target` will not find the servers' data. */
  readonly dataKeys: readonly string[];
  /** Why `rehearse` has no plan for the move to `target`. */
  readonly planGaps: readonly PlanGap[];
  /** The masters that count as single brokers only because no file of a slave was given. */
  readonly loneMasters: readonly ConfFile[];
}

/**
 * Compares the files as they are with the files as an upgrade would leave them. Null if no release from `from` on is
 * known.
 * @param goal the kind of upgrade or, if it has been planned, the files after it
 * @param to the release to compare with. The newest takes the place of one that is not known
 */
export function adviceFor(present: Deployment, from: string, goal?: Goal | Deployment, to?: string): Advice | null {
  const migrates = goal === undefined ? entersControllerMode(present) : goal === 'controller-mode';
  const planned =
    typeof goal === 'object'
      ? goal
      : migrates
        ? asControllerModeDeployment(asRelease(present, from))
        : withPreparedMode(present);
  const releases = comparedReleases(planned, from, present);
  const [newest] = releases;
  if (newest === undefined || newest.isOlder === true) return null;
  const before = present.controllerModeBrokers.some(({ facts }) => major(facts.from ?? facts.version) >= 5);
  const after = planned.controllerModeBrokers.length > 0;
  const controllerMode = after ? (before ? 'kept' : 'entered') : 'unused';
  const oldest = oldestRelease(present.files);
  const predicted = releases.find(({ version }) => version === to) ?? newest;
  const target = typeof goal === 'object' ? asPlanned(predicted, present, goal) : predicted;
  return {
    from,
    target,
    releases,
    controllerMode,
    shape: target.layout === undefined ? shapeWithoutControllers(planned) : target.layout,
    hasBrokers: planned.brokers.length > 0,
    hasOlderServers: oldest !== null && lt(oldest, runningRelease(present) ?? from),
    loneMasters: controllerMode === 'entered' ? [] : loneMastersOf(present),
    dataKeys: dataKeysFor(present, from, target.version),
    planGaps: planGapsOf(present, target, migrates && controllerMode === 'entered'),
  };
}

/** A plan has decided which servers are upgraded and which settings they get, so nothing is predicted. */
function asPlanned(release: ReleaseHits, before: Deployment, after: Deployment): ReleaseHits {
  const current = { ...release.current, hits: issueHitsOf(before) };
  return { ...release, current, hits: issueHitsOf(after), assumed: {}, layout: layoutOf(after) };
}

function shapeWithoutControllers({ brokers }: Deployment): Shape | null {
  if (brokers.some((broker) => broker.flag('enableDLegerCommitLog'))) return 'dledger';
  return brokers.some((broker) => broker.text('brokerRole') === 'SYNC_MASTER') ? 'fixed' : null;
}

function dataKeysFor(present: Deployment, from: string, version: string): string[] {
  // Controllers that no broker uses yet have no data.
  const keys = (entersControllerMode(present) ? present.brokers : present.files).flatMap((file) =>
    dataKeysOf(new ConfFile({ ...file.facts, version }), oldestRelease([file]) ?? from),
  );
  return [...new Set(keys)];
}

/**
 * The release that the input names as running; null if it names none. The brokers decide, as in a rehearsal: they have
 * the stores, and other servers are often left on an older release.
 */
export function runningRelease({ brokers, files }: Deployment): string | null {
  return oldestRelease(brokers.length > 0 ? brokers : files);
}

function oldestRelease(files: readonly ConfFile[]): string | null {
  const named = files.flatMap(({ facts }) => facts.from ?? (facts.versionGiven ? facts.version : []));
  return named.sort(compare)[0] ?? null;
}

/** The servers whose files name both a running release and another one, as `doctor --from` does. */
export function movingServers({ brokers, files }: Deployment): ConfFile[] {
  const deciding = brokers.length > 0 ? brokers : files;
  return deciding.filter(({ facts, version }) => (facts.from ?? version) !== version);
}

/** `adviceFor` the releases that the input names; null if it names no running release. */
export const adviceOn = memoized((deployment: Deployment): Advice | null => {
  const from = runningRelease(deployment);
  return from === null ? null : adviceFor(deployment, from, undefined, movingServers(deployment)[0]?.version);
});
