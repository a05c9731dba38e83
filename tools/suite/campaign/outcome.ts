import path from 'node:path';
import { userWorkingFolder } from '../../base/paths/user-folder.ts';
import type { CommandResult, NextStep } from '../../base/text/result.ts';
import { countWithNoun } from '../../base/text/units.ts';
import type { Verdict } from '../../base/verdict.ts';
import { allowedLossLines } from './allowed-losses.ts';
import type { FaultCase } from './enumerations.ts';
import type { CampaignFinding, CampaignJournal, JournalEntry, Rerun } from './journal.ts';
import { progressLines } from './progress.ts';
import { type CampaignVerdict, campaignVerdictText, hasUnexplainedLoss } from './verdict.ts';
import { stepText } from './action.ts';

/** Returns the summary of a campaign's results, without the suggested next step. */
export function campaignSummary(
  { entries, findings, reruns, folder }: CampaignJournal,
  verdict: CampaignVerdict,
  cases: readonly FaultCase[] = [],
): Omit<CommandResult, 'next'> {
  const undecided = entries.filter(({ verdict }) => verdict === 'inconclusive').length;
  const place = (name: string) => path.relative(userWorkingFolder(), path.join(folder, name));
  const showing = ({ cause }: CampaignFinding) =>
    entries.filter((entry) => entry.cause?.text === cause && !entry.cause.isKnown);
  const found = findings.map(
    (finding, i) => `${i + 1}. ${findingText(finding, showing(finding), place)}${rerunsText(finding, reruns)}`,
  );
  const counts = (title: string, listed: readonly JournalEntry[]) => [
    ...(listed.length === 0 ? [] : [title]),
    ...Array.from(
      Map.groupBy(listed, ({ cause }) => cause!.text),
      ([text, same]) => `- ${text} (${countWithNoun(same.length, 'time')})${failedCasesText(same)}`,
    ),
  ];
  const known = entries.filter(({ cause }) => cause?.isKnown && !cause.isArtificial);
  const evidence = [
    ...(known.length === 0 ? [] : [`Known issues, listed above, ended ${countWithNoun(known.length, 'schedule')}.`]),
    ...missingLines(entries.filter(hasUnexplainedLoss), place),
    ...(undecided === 0
      ? []
      : [`${undecided} inconclusive, because the machine was too busy or a check could not be completed.`]),
    ...allowedLossLines(entries),
    ...progressLines(entries, cases, reruns),
  ];
  const details = [
    counts('Known issues:', known),
    counts(
      'Not counted, because no ordinary event or operator damages a store like that:',
      entries.filter(({ cause }) => cause?.isArtificial),
    ),
    found,
  ].map((lines) => lines.join('\n'));
  const violations = `${countWithNoun(entries.length, 'schedule')} run: ${countWithNoun(findings.length, 'violation')} found.`;
  return {
    details,
    verdict: campaignVerdictText(violations, verdict),
    evidence,
    notTested: ['the faults and timings that the search has not reached'],
  };
}

/**
 * Returns the step to suggest to the user after a campaign.
 * @param again the command that resumes the campaign
 */
export function campaignNextStep({ outcome }: Verdict, again: string): NextStep {
  return [`${outcome === 'failed' ? 'Read the evidence of each failure' : 'Search for longer'}. To resume:`, again];
}

function missingLines(entries: readonly JournalEntry[], place: (name: string) => string): string[] {
  if (entries.length === 0) return [];
  const checks = [...new Set(entries.flatMap(({ failed = [] }) => failed))].join(', ');
  return [
    `Messages were missing in ${countWithNoun(entries.length, 'schedule')}${checks && ` (${checks})`}, and no known issue explains that. They may be lost or only late: run a new search on an idle machine.`,
    ...entries.flatMap(({ evidence }) => (evidence === undefined ? [] : `   Evidence: ${place(evidence)}`)),
  ];
}

function rerunsText({ folder }: CampaignFinding, reruns: readonly Rerun[]): string {
  const results = Map.groupBy(
    reruns.filter(({ of }) => of === folder),
    ({ isSame, cause, verdict }) => (isSame ? 'the same' : (cause?.text ?? verdict)),
  );
  return results.size === 0
    ? ''
    : `\n   Reruns: ${Array.from(results, ([text, same]) => `${text} (${same.length})`).join('; ')}`;
}

function failedCasesText(entries: readonly JournalEntry[]): string {
  const failed = entries.flatMap(({ cases = [] }) => cases.filter(({ result }) => result === 'failed'));
  return Array.from(new Set(failed.map(({ id }) => id)), (id) => `\n   Seen after ${id}`).join('');
}

function findingText(
  finding: CampaignFinding,
  entries: readonly JournalEntry[],
  place: (name: string) => string,
): string {
  const { cause, schedule, shown, plays, evidence, folder } = finding;
  const seen = `${cause} (${countWithNoun(entries.length, 'schedule')})${failedCasesText(entries)}`;
  if (plays === 0) return `${seen}\n   Its reruns have not decided it yet. Evidence: ${place(evidence)}`;
  if (shown === 0)
    return `${seen}\n   Intermittent: ${plays} more runs did not reproduce it. Evidence: ${place(evidence)}`;
  const actions = schedule.actions
    .filter(({ kind }) => kind !== 'check')
    .map((action) => `${action.at === null ? '' : `as soon as ${action.at}, `}${stepText(action)}`);
  return `${seen}\n   ${shown} of ${plays} runs reproduce it after ${actions.join('; ')}\n   Scenario and draft bug report: ${place(folder)}`;
}
