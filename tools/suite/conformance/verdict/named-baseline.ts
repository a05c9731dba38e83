// Resolves `--baseline` for both the conformance gate and the simulated gate. It names either a run, or a build in the
// syntax of `--target`.
import path from 'node:path';
import { SetupError } from '../../../base/errors.ts';
import { shellQuoted, switchlabCommand } from '../../../base/text/own-command.ts';
import { buildDigest } from '../../../lab/targets/build-digest.ts';
import { inheritedRelease, type Target } from '../../../lab/targets/target.ts';
import { absoluteTargetList, parseTargets, type Targets } from '../../../lab/targets/targets.ts';
import { nearestRelease } from '../../../model/known-issues/apache-releases.ts';
import { type Baseline, baselineOfRun, publishedBaseline } from '../../published/compare.ts';
import { publishedReleases } from '../../published/standing.ts';
import { readReport } from '../../report/outputs/write.ts';
import type { RunReport } from '../../report/types.ts';
import { findRun } from '../finish.ts';
import type { ConformanceRequest } from '../request.ts';

const buildName = /^(?:apache:|dist:|\d+\.\d+\.\d+$)/;

/**
 * Resolves the value of `--baseline` to the absolute path of a run, or else to the full name of a target. Throws
 * `SetupError`.
 */
export function findBaseline(typed: string): string {
  try {
    return findRun(typed);
  } catch (thrown) {
    if (thrown instanceof SetupError && buildName.test(typed)) return absoluteTargetList(typed);
    throw thrown;
  }
}

export const isRunFolderBaseline = (baseline?: string): baseline is string =>
  baseline !== undefined && path.isAbsolute(baseline);

/**
 * Returns the digest of a `dist:` target's jars, or undefined for any other target. Only a distribution can change
 * while keeping its name.
 */
export function distributionDigest({ name, jars }: Target): string | undefined {
  return name.startsWith('dist:') && jars !== undefined ? buildDigest(jars) : undefined;
}

interface BaselineBuild extends Pick<ConformanceRequest, 'target' | 'fixes'> {
  /** Why this is not the build that `--baseline` names. */
  readonly note?: string;
}

/**
 * Returns the baseline build with which a simulation compares `target`. If `baseline` names a run whose build is no
 * longer available, returns the nearest release instead.
 */
export function baselineBuild(baseline: string | undefined, target: Target): BaselineBuild {
  const release = nearestRelease(inheritedRelease(target)!);
  const nearest = { target: `apache:${release}` };
  if (baseline === undefined) return nearest;
  if (!isRunFolderBaseline(baseline)) return { target: baseline };
  const { report } = readReport(baseline);
  const reason = whyBuildIsGone(report, target);
  if (reason === null) return { target: report.target, fixes: report.fixes };
  return {
    ...nearest,
    note: `The baseline is the nearest release, ${release}, and not the build of the run ${report.run}: ${reason}.`,
  };
}

function whyBuildIsGone(report: RunReport, tested: Target): string | null {
  let build: Target;
  try {
    build = parseTargets(report.target).new;
  } catch (thrown) {
    if (thrown instanceof SetupError) return `${report.target} is not on this machine`;
    throw thrown;
  }
  const digest = distributionDigest(build);
  if (digest === undefined || digest === report.buildDigest) return null;
  if (report.buildDigest !== undefined) return `${build.name} has changed since that run`;
  return build.name === tested.name ? `${build.name} now holds the build under test` : null;
}

/**
 * Returns the results with which a conformance run is compared. Throws `SetupError` if the run needs baseline results
 * and there are none.
 */
export function baselineResults(
  { baseline, failOn, target, isSimulated }: ConformanceRequest,
  targets: Targets,
): Baseline | undefined {
  if (baseline === undefined) {
    const found = publishedBaseline(targets);
    if (found !== undefined || !failOn?.includes('new')) return found;
    throw new SetupError(`--fail-on new: ${target} has no published results. Name an earlier run with --baseline.`);
  }
  const published = publishedReleases().find(({ release }) => `apache:${release}` === baseline);
  if (published !== undefined) return published;
  if (!path.isAbsolute(baseline)) {
    const command = switchlabCommand('conformance', `--tags @gate --target ${shellQuoted(baseline)} --name base`);
    throw new SetupError(
      `--baseline: ${baseline} has no published results. Run ${command}, and then use --baseline base.`,
    );
  }
  const { report } = readReport(baseline);
  if (report.simulated && !isSimulated)
    throw new SetupError(`--baseline: ${report.run} was simulated. Name a run on real processes, or add --simulated.`);
  return baselineOfRun(report);
}
