// The short form of a run's remarks, for the terminal output and the top of the HTML report. `runRemarks` returns the
// long form.
import { countWithNoun } from '../../../base/text/units.ts';
import { isAvoidedLossNote, isSkippedTriggerNote } from '../../../lab/audit/loss-triggers.ts';
import type { RunReport, ScenarioResult } from '../types.ts';
import { countUnfinished } from '../run-verdict.ts';
import { faultsLeftOutOfGate, optionWithoutEndings } from '../verdict.ts';
import { absentIssueRemarks } from './audit-remarks.ts';
import { leftUncheckedText } from './left-unchecked.ts';
import { messageTotalsSentences } from './message-account.ts';
import { scenariosNeedingRealProcesses } from './real-only.ts';
import { auditNotes } from '../../../lab/run/notes.ts';

export function shortRunRemarks({ scenarios }: RunReport): string[] {
  return [...messageTotalsSentences(scenarios), ...absentIssueRemarks(scenarios)];
}

export function untestedAreasOfRun(report: RunReport): string[] {
  const { scenarios, shard, simulated } = report;
  const notes = scenarios.flatMap(({ observations }) => observations);
  const unread = notes.filter(({ value }) => value === auditNotes.unreadMessages).length;
  const unfinished = countUnfinished(report);
  const unsimulated = scenariosNeedingRealProcesses(scenarios).length;
  const unsupported = scenarios.filter(({ verdict }) => verdict === 'unsupported').length - unsimulated;
  const cut = scenarios.filter((scenario) => leftUncheckedText(scenario).length > 0).length;
  const option = optionWithoutEndings(report);
  return [
    usesOnlyReferenceServer(report) && 'Apache RocketMQ',
    simulated === true &&
      (unsimulated === 0
        ? 'real processes'
        : `real processes, which ${countWithNoun(unsimulated, 'scenario needs', 'scenarios need')}`),
    shard !== null && 'the other shards',
    unfinished > 0 && countWithNoun(unfinished, 'unfinished scenario'),
    unsupported > 0 && `${countWithNoun(unsupported, 'scenario')} that this release or machine does not support`,
    cut > 0 && `what follows the failure in ${countWithNoun(cut, 'scenario')}`,
    unread > 0 && `in ${countWithNoun(unread, 'scenario')}, ${auditNotes.unreadMessages}`,
    option !== null && `restarts and failovers in the final audit, because of ${option}`,
    ...skippedChecks(notes),
    faultsLeftOutOfGate(report).length > 0 && 'the faults that the gate left out, which the report lists',
    report.table === undefined && 'your own configuration (--cluster)',
  ].filter((clause) => clause !== false);
}

/** Counts the checks that the final audit left out, by reason. */
function skippedChecks(notes: ScenarioResult['observations']): string[] {
  const reasons = new Map<unknown, string>();
  for (const note of notes) {
    if (note.what === auditNotes.skipped) reasons.set(note.value, 'not promised by this server');
    else if (isAvoidedLossNote(note)) reasons.set(note.value, 'known to lose messages on this release');
    else if (isSkippedTriggerNote(note) || note.what === auditNotes.skippedEnding)
      reasons.set(note.value, 'explained in the report');
  }
  const counts = Array.from(
    Map.groupBy([...reasons.values()].sort(), String),
    ([why, { length }]) => `${length} ${why}`,
  );
  return reasons.size === 0 ? [] : [`${countWithNoun(reasons.size, 'case')} of the final audit (${counts.join(', ')})`];
}

/** Whether every server of the run was Switchlab's own. */
export function usesOnlyReferenceServer({
  target,
  guest,
  roles,
}: Pick<RunReport, 'target' | 'roles'> & Partial<Pick<RunReport, 'guest'>>): boolean {
  const { client: _client, ...servers } = roles ?? {};
  return [target, guest ?? target, ...Object.values(servers)]
    .flatMap((list) => list.split(','))
    .every((name) => /^reference(:|$)/.test(name));
}
