// Converts reports into published records. Each function throws `SetupError` if readers could not reproduce the run.
import path from 'node:path';
import { SetupError } from '../../base/errors.ts';
import { selectFixes } from '../../lab/targets/fixes.ts';
import { parseTargets } from '../../lab/targets/targets.ts';
import { hasBytemanRules, hasOutdatedPatches } from '../../model/known-issues/builds.ts';
import {
  type FailoverRecord,
  type MeasuredLayout,
  layoutTopologyFile,
  measuredLayouts,
  measuredFailures,
} from '../../model/known-issues/failovers.ts';
import { type RecordedRun, referenceRelease } from '../../model/known-issues/recorded-results.ts';
import { plantedRunPrefix, type RunOrigin } from '../report/origin.ts';
import type { RunReport } from '../report/types.ts';
import { failedChecksOf, hasUnexplainedMissing } from './failed-checks.ts';
import { compactRun } from './record.ts';
import { publishedProfile, referenceProfile } from './standing.ts';

export function publishableRun(report: RunReport, skippedEndings: boolean): RecordedRun {
  const { release } = report.target === referenceRelease ? testedReference(report) : testedBuild(report);
  if (skippedEndings) throw notPublishableError(report, 'it ran with --no-endings');
  if (report.ending !== undefined) throw notPublishableError(report, 'it ran with --ending');
  const foreign = report.scenarios.find(({ id, uri }) => id === undefined || !uri.startsWith('features/'));
  if (foreign !== undefined) throw notPublishableError(report, `${foreign.uri} is not one of Switchlab's features`);
  // Replace a distribution's folder with its release, because the folder means nothing to readers.
  const target = report.target.replace(/^dist:[^,]+/, `dist:rocketmq-${release}`);
  return compactRun({ ...report, target, scenarios: endedScenarios(report) }, { release, purpose: 'suite' });
}

function testedReference(report: RunReport): Pick<RecordedRun, 'release'> {
  const { run, guest, roles = {}, labDefect, profile } = report;
  if (guest !== null || Object.keys(roles).length > 0)
    throw notPublishableError(report, 'it mixes the reference with other targets');
  if (labDefect !== undefined || run.startsWith(plantedRunPrefix))
    throw notPublishableError(report, 'its server had a defect on purpose');
  if (profile !== referenceProfile) throw notPublishableError(report, `it must use the profile ${referenceProfile}`);
  return { release: referenceRelease };
}

/** The fields of `failures.json` that are published. */
export interface MeasuredTable {
  readonly cluster?: string;
  readonly rows: readonly {
    readonly failure: string;
    readonly writesContinue: string;
    readonly stoppedMs: number | null;
    readonly loss: string;
    readonly lostMessages: number | null;
  }[];
}

/** The rows of a `--cluster` run that belong to the published table, except those in which nothing was measured. */
export function publishableFailovers(report: RunReport, table: MeasuredTable): FailoverRecord[] {
  const { startedMs, seed, hardware } = report;
  const { release, fixes, patches, series } = testedBuild(report, 'documented');
  const names = Object.keys(measuredLayouts) as MeasuredLayout[];
  const layout = names.find((name) => layoutTopologyFile(name) === path.normalize(table.cluster ?? ''));
  if (layout === undefined)
    throw notPublishableError(report, `--cluster must be ${names.map(layoutTopologyFile).join(' or ')}`);
  return endedScenarios(report).flatMap((scenario) => {
    const { name, verdict, knownIssues, commit, messages } = scenario;
    const row = table.rows.find(({ failure }) => failure === name);
    if (!(name in measuredFailures) || row === undefined) return [];
    const failed = failedChecksOf(scenario);
    const isMissing = row.loss !== 'yes' && hasUnexplainedMissing(scenario);
    if (row.loss === 'unknown' && row.writesContinue === 'unknown' && !isMissing && verdict !== 'fail') return [];
    return {
      release,
      fixes,
      patches,
      series,
      layout,
      failure: name,
      lost: row.loss === 'no' ? 0 : row.loss === 'yes' ? (row.lostMessages ?? 'some') : 'unknown',
      stopped: row.writesContinue === 'no' ? 'unending' : (row.stoppedMs ?? 'unknown'),
      missing: isMissing || undefined,
      allowed: messages?.allowed ?? 'unknown',
      failed: failed.length === 0 ? undefined : failed,
      unexplained: verdict === 'fail' || undefined,
      issues: knownIssues && [...knownIssues],
      started: new Date(startedMs).toISOString(),
      seed,
      hardware,
      commit,
    };
  });
}

type Named = Pick<RunReport, 'run'>;
type Tested = Named &
  RunOrigin &
  Partial<Pick<RunReport, 'guest' | 'roles' | 'labDefect' | 'knownFailing' | 'simulated'>>;

export const notPublishableError = ({ run }: Named, why: string) =>
  new SetupError(`${run} cannot be published: ${why}.`);

/**
 * Returns the build that a run tested. Throws `SetupError` if such a run cannot be published.
 * @param profile the profile that the run must have used
 */
export function testedBuild(
  report: Tested,
  profile = publishedProfile,
): Pick<RecordedRun, 'release' | 'fixes' | 'patches' | 'series'> {
  const { target, distributionOf, guest = null, roles = {}, labDefect, fixes, patches, series } = report;
  const [, source] = /^(apache:[\d.]+|dist:[^,]+)(,apache:[\d.]+)?$/.exec(target) ?? [];
  const release = source?.startsWith('apache:') ? parseTargets(target).new.rocketmq! : source && distributionOf;
  if (release === undefined || guest !== null || Object.keys(roles).length > 0)
    throw notPublishableError(
      report,
      'it must test only Apache releases, from Maven or a distribution, named with --target',
    );
  if (labDefect !== undefined) throw notPublishableError(report, 'it ran with --lab-defect');
  if (report.simulated) throw notPublishableError(report, 'it ran with --simulated');
  if (report.knownFailing !== undefined) throw notPublishableError(report, 'it ran with --known-failing');
  const build = { release, fixes: fixes && [...fixes], patches: patches && [...patches], series };
  if (hasOutdatedPatches(build)) throw notPublishableError(report, 'its patches are not the whole current series');
  const applied = [...(fixes ?? []), ...(patches ?? [])];
  if (
    hasBytemanRules(build) &&
    selectFixes(true, parseTargets(`apache:${release}`).all).some((id) => !applied.includes(id))
  )
    throw notPublishableError(report, 'it must run with all --fixes, with --fixes patches, or with none');
  if (report.profile !== profile) throw notPublishableError(report, `it must use the profile ${profile}`);
  return build;
}

export function assertCommitted(report: Named, commits: readonly (string | undefined)[]): void {
  if (commits.some((commit) => commit?.endsWith('-dirty')) || commits.every((commit) => commit === undefined))
    throw notPublishableError(report, 'it must run from a git checkout without uncommitted changes');
}

/**
 * Returns the scenarios that ended, and asserts that they ran from committed sources. A scenario that never ended has
 * no commit, and no result worth recording.
 */
function endedScenarios(report: RunReport): RunReport['scenarios'] {
  const ended = report.scenarios.filter(({ durationMs, verdict }) => durationMs > 0 || verdict !== 'inconclusive');
  assertCommitted(
    report,
    ended.map(({ commit }) => commit),
  );
  return ended;
}
