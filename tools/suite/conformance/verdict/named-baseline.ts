// What `--baseline` names, for both gates: a run, or a build as in `--target`.
import path from 'node:path';
import { SetupError } from '../../../base/errors.ts';
import { shellQuoted, switchlabCommand } from '../../../base/text/own-command.ts';
import { inheritedRelease, type Target } from '../../../lab/targets/target.ts';
import { absoluteTargets, type Targets } from '../../../lab/targets/targets.ts';
import { nearestRelease } from '../../../model/known-issues/apache-releases.ts';
import { type Baseline, baselineOfRun, publishedBaseline } from '../../published/compare.ts';
import { publishedReleases } from '../../published/standing.ts';
import { readReport } from '../../report/outputs/write.ts';
import { findRun } from '../finish.ts';
import type { ConformanceRequest } from '../request.ts';

const buildName = /^(?:apache:|dist:|\d+\.\d+\.\d+$)/;

/** The absolute path of a run, or else the full name of a target. Throws `SetupError`. */
export function findBaseline(typed: string): string {
  try {
    return findRun(typed);
  } catch (thrown) {
    if (thrown instanceof SetupError && buildName.test(typed)) return absoluteTargets(typed);
    throw thrown;
  }
}

export const isRun = (baseline?: string): baseline is string => baseline !== undefined && path.isAbsolute(baseline);

/** The build that a simulation runs beside `target`. */
export function baselineBuild(
  baseline: string | undefined,
  target: Target,
): Pick<ConformanceRequest, 'target' | 'fixes'> {
  if (baseline === undefined) return { target: `apache:${nearestRelease(inheritedRelease(target)!)}` };
  const { target: name, fixes } = isRun(baseline)
    ? readReport(baseline).report
    : { target: baseline, fixes: undefined };
  return { target: name, fixes };
}

/** The results with which a conformance run is compared. Throws `SetupError` if it needs some, and there are none. */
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
