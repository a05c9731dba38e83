// Converts reports into published records. Each function throws `SetupError` if readers could not reproduce the run.
import path from 'node:path';
import { SetupError } from '../../base/errors.ts';
import { selectFixes } from '../../lab/targets/fixes.ts';
import { parseTargets } from '../../lab/targets/targets.ts';
import {
  type Failover,
  type Layout,
  layoutFile,
  layouts,
  measuredFailures,
} from '../../model/known-issues/failovers.ts';
import type { RecordedRun } from '../../model/known-issues/recorded-results.ts';
import type { RunReport } from '../report/types.ts';
import { compactRun } from './record.ts';

export function publishableRun(report: RunReport, skippedEndings: boolean): RecordedRun {
  const release = testedRelease(report);
  if (skippedEndings) throw refusal(report, 'it ran with --no-endings');
  if (report.ending !== undefined) throw refusal(report, 'it ran with --ending');
  const foreign = report.scenarios.find(({ id, uri }) => id === undefined || !uri.startsWith('features/'));
  if (foreign !== undefined) throw refusal(report, `${foreign.uri} is not one of Switchlab's features`);
  return compactRun({ ...report, scenarios: endedScenarios(report) }, { release, purpose: 'suite' });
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
export function publishableFailovers(report: RunReport, table: MeasuredTable): Failover[] {
  const { fixes, patches, startedMs, seed, hardware } = report;
  const release = testedRelease(report, 'documented');
  const names = Object.keys(layouts) as Layout[];
  const layout = names.find((name) => layoutFile(name) === path.normalize(table.cluster ?? ''));
  if (layout === undefined) throw refusal(report, `--cluster must be ${names.map(layoutFile).join(' or ')}`);
  return endedScenarios(report).flatMap(({ name, knownIssues, commit }) => {
    const row = table.rows.find(({ failure }) => failure === name);
    if (!(name in measuredFailures) || row === undefined) return [];
    if (row.loss === 'unknown' && row.writesContinue === 'unknown') return [];
    return {
      release,
      fixes: fixes && [...fixes],
      patches: patches && [...patches],
      layout,
      failure: name,
      lost: row.loss === 'no' ? 0 : row.loss === 'yes' ? (row.lostMessages ?? 'some') : 'unknown',
      stopped: row.writesContinue === 'no' ? 'unending' : (row.stoppedMs ?? 'unknown'),
      issues: knownIssues && [...knownIssues],
      started: new Date(startedMs).toISOString(),
      seed,
      hardware,
      commit,
    };
  });
}

const refusal = ({ run }: RunReport, why: string) => new SetupError(`${run} cannot be published: ${why}.`);

/** @param profile the profile that the run must have used; by default that of its target */
function testedRelease(report: RunReport, profile?: string): string {
  const { target, guest, roles = {}, labDefect, fixes } = report;
  if (!/^apache:[\d.]+(,apache:[\d.]+)?$/.test(target) || guest !== null || Object.keys(roles).length > 0)
    throw refusal(report, 'it must test only Apache releases from Maven, named with --target');
  if (labDefect !== undefined) throw refusal(report, 'it ran with --lab-defect');
  if (report.knownFailing !== undefined) throw refusal(report, 'it ran with --known-failing');
  const targets = parseTargets(target);
  if (fixes !== undefined && selectFixes(true, targets.all).some((id) => !fixes.includes(id)))
    throw refusal(report, 'it must run with all --fixes, or with none');
  const required = profile ?? targets.defaultProfile;
  if (report.profile !== required) throw refusal(report, `it must use the profile ${required}`);
  return targets.new.rocketmq!;
}

/** A scenario that never ended has no commit, and no result worth recording. */
function endedScenarios(report: RunReport): RunReport['scenarios'] {
  const ended = report.scenarios.filter(({ durationMs, verdict }) => durationMs > 0 || verdict !== 'inconclusive');
  if (
    ended.some(({ commit }) => commit?.endsWith('-dirty') === true) ||
    ended.every(({ commit }) => commit === undefined)
  )
    throw refusal(report, 'it must run from a git checkout without uncommitted changes');
  return ended;
}
