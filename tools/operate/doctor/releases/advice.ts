// Compares the running release with another release, for a user's files. It does not recommend a release, because a
// test can prove a loss but cannot prove safety.
import { compare, lt, major } from 'semver';
import { memoizeByIdentity } from '../../../base/memoized.ts';
import type { ComparedGroupShape } from '../../../model/comparison/outcome-text.ts';
import { ConfFile } from '../../../model/deployment/conf-file.ts';
import type { Deployment } from '../../../model/deployment/deployment.ts';
import { dataKeysToSetBeforeUpgrade } from '../analysis/moved-data.ts';
import { issuesOfComparedReleases, measuredLayoutOf } from './compared-releases.ts';
import { deploymentOnRelease, applicableIssuesOf, loneMastersOf } from './known-issues.ts';
import { type PlanGap, planGapsOf } from './plan-gaps.ts';
import type { AdvisedSettings, ReleaseIssues } from './release-hits.ts';
import {
  asControllerModeDeployment,
  entersControllerMode,
  settingsAddedForControllerMode,
  withPreconfiguredControllerMode,
} from './upgraded-files.ts';

export const upgradeGoals = ['controller-mode', 'new-release'] as const;
export type UpgradeGoal = (typeof upgradeGoals)[number];

export interface Advice {
  /** The release that runs now. */
  readonly from: string;
  /** The release that `from` is compared with: the one that the user named, or else the newest. */
  readonly target: ReleaseIssues;
  /** The compared releases, newest first. */
  readonly releases: readonly ReleaseIssues[];
  /**
   * `kept`: the brokers already use controller mode. `entered`: they will use it after the upgrade. `unused`: they use
   * it neither before nor after.
   */
  readonly controllerMode: 'kept' | 'entered' | 'unused';
  /**
   * The kind of broker group, among those with published measurements, that the files resemble after the upgrade; null
   * if there is none.
   */
  readonly shape: ComparedGroupShape | null;
  readonly hasBrokers: boolean;
  /** True if another server runs an older release than the brokers. */
  readonly hasOlderServers: boolean;
  /**
   * The keys that must be set in the files before the upgrade. Without them, the target release will not find the
   * servers' data.
   */
  readonly dataKeys: readonly string[];
  /** The reasons why `rehearse` has no plan for the upgrade to `target`; empty if it has one. */
  readonly planGaps: readonly PlanGap[];
  /** The masters that are treated as having no slave only because no slave's file was given. */
  readonly loneMasters: readonly ConfFile[];
}

/**
 * Compares the files as they are with the files as an upgrade would leave them. Returns null if Switchlab knows neither
 * `from` nor any later release.
 * @param goal the kind of upgrade or, if it has been planned, the files after it
 * @param to the release to compare with. If it is unknown, the newest release is used
 */
export function adviceFor(
  present: Deployment,
  from: string,
  goal?: UpgradeGoal | Deployment,
  to?: string,
): Advice | null {
  const migrates = goal === undefined ? entersControllerMode(present) : goal === 'controller-mode';
  const planned =
    typeof goal === 'object'
      ? goal
      : migrates
        ? asControllerModeDeployment(deploymentOnRelease(present, from))
        : withPreconfiguredControllerMode(present);
  const ofMode = migrates ? settingsAddedForControllerMode(deploymentOnRelease(present, from)) : {};
  const releases = issuesOfComparedReleases(planned, from, present).map((release) => assuming(ofMode, release));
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

/** Advises settings that the compared files already have, but the user's files lack. */
function assuming(settings: AdvisedSettings, release: ReleaseIssues): ReleaseIssues {
  return { ...release, settings: { ...settings, ...release.settings }, assumed: { ...settings, ...release.assumed } };
}

/**
 * Recomputes a release's issues from the result of an upgrade plan. The plan has already decided which servers are
 * upgraded and which settings they get, so nothing needs to be predicted.
 */
function asPlanned(release: ReleaseIssues, before: Deployment, after: Deployment): ReleaseIssues {
  const current = { ...release.current, hits: applicableIssuesOf(before) };
  return { ...release, current, hits: applicableIssuesOf(after), assumed: {}, layout: measuredLayoutOf(after) };
}

function shapeWithoutControllers({ brokers }: Deployment): ComparedGroupShape | null {
  if (brokers.some((broker) => broker.flag('enableDLegerCommitLog'))) return 'dledger';
  return brokers.some((broker) => broker.text('brokerRole') === 'SYNC_MASTER') ? 'fixed' : null;
}

function dataKeysFor(present: Deployment, from: string, version: string): string[] {
  // Controllers that no broker uses yet have no data.
  const keys = (entersControllerMode(present) ? present.brokers : present.files).flatMap((file) =>
    dataKeysToSetBeforeUpgrade(new ConfFile({ ...file.facts, version }), oldestRelease([file]) ?? from),
  );
  return [...new Set(keys)];
}

/**
 * Returns the running release according to the input; null if the input names none. As in a rehearsal, the brokers'
 * release is used, because they have the stores, and other servers are often left on an older release.
 */
export function runningRelease({ brokers, files }: Deployment): string | null {
  return oldestRelease(brokers.length > 0 ? brokers : files);
}

function oldestRelease(files: readonly ConfFile[]): string | null {
  const named = files.flatMap(({ facts }) => facts.from ?? (facts.versionGiven ? facts.version : []));
  return named.sort(compare)[0] ?? null;
}

/**
 * Returns the files of the servers that have both a running release and a different target release, as with
 * `doctor --from`.
 */
export function serversChangingRelease({ brokers, files }: Deployment): ConfFile[] {
  const deciding = brokers.length > 0 ? brokers : files;
  return deciding.filter(({ facts, version }) => (facts.from ?? version) !== version);
}

/**
 * Calls `adviceFor` with the running and target releases that the input names; returns null if it names no running
 * release.
 */
export const adviceForNamedReleases = memoizeByIdentity((deployment: Deployment): Advice | null => {
  const from = runningRelease(deployment);
  return from === null ? null : adviceFor(deployment, from, undefined, serversChangingRelease(deployment)[0]?.version);
});
