import { SetupError } from '../../base/errors.ts';
import { parseTargets } from '../../lab/targets/targets.ts';
import type { RecordedRun } from '../../model/known-issues/recorded-results.ts';
import type { RunReport } from '../report/types.ts';
import { compactRun } from './record.ts';

/** Converts a report into a published run. Throws `SetupError` if readers of the results page could not reproduce the run. */
export function publishableRun(report: RunReport, skippedEndings: boolean): RecordedRun {
  const { run, target, guest, roles = {}, profile, scenarios } = report;
  const refuse = (why: string) => new SetupError(`${run} cannot be published: ${why}.`);
  if (!/^apache:[\d.]+(,apache:[\d.]+)?$/.test(target) || guest !== null || Object.keys(roles).length > 0)
    throw refuse('it must test only Apache releases from Maven, named with --target');
  if (report.labDefect !== undefined) throw refuse('it ran with --lab-defect');
  if (report.fixes !== undefined) throw refuse('it ran with --fixes');
  const targets = parseTargets(target);
  if (profile !== targets.defaultProfile) throw refuse(`it must use the profile ${targets.defaultProfile}`);
  if (skippedEndings) throw refuse('it ran with --no-endings');
  const foreign = scenarios.find(({ id, uri }) => id === undefined || !uri.startsWith('features/'));
  if (foreign !== undefined) throw refuse(`${foreign.uri} is not one of Switchlab's features`);
  // A scenario that never ended has no commit, and no result worth recording.
  const ended = scenarios.filter(({ durationMs, verdict }) => durationMs > 0 || verdict !== 'inconclusive');
  if (
    ended.some(({ commit }) => commit?.endsWith('-dirty') === true) ||
    ended.every(({ commit }) => commit === undefined)
  )
    throw refuse('it must run from a git checkout without uncommitted changes');
  return compactRun({ ...report, scenarios: ended }, { release: targets.new.rocketmq!, purpose: 'suite' });
}
