import path from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { tableLines } from '../../../base/text/table.ts';
import { countWithNoun } from '../../../base/text/units.ts';
import { simulatedIssues } from '../../../model/known-issues/simulated-issues.ts';
import {
  countFailedClusters,
  type SimulatedFailureOutcome,
  type SimulatedFigures,
} from '../../../model/known-issues/simulations.ts';
import { allowedLossLines } from '../allowed-losses.ts';
import type { CampaignFinding, CampaignJournal, JournalEntry } from '../journal.ts';
import { loneLossSentences, sumOfLoneLosses } from '../gate/lone-losses.ts';
import { progressLines } from '../progress.ts';
import { type CampaignVerdict, campaignVerdictText } from '../verdict.ts';
import { type ReproductionCommands, readStory } from './evidence.ts';
import { simulatedFigures } from './figures.ts';
import { shouldShrink } from './shrink-finding.ts';
import type { CommandResult } from '../../../base/text/result.ts';

/**
 * The maximum number of lines of a run's story in the summary. Only the last lines are shown; story.txt has them all.
 */
const storyLines = 45;

type Results = Pick<CampaignJournal, 'entries' | 'findings' | 'reruns' | 'folder'>;

export function simulatedSummary(
  results: Results,
  verdict: CampaignVerdict,
  commands: ReproductionCommands,
): Omit<CommandResult, 'next'> {
  const { entries, findings, reruns } = results;
  const replays = reruns.filter(({ of }) => of === 'replay');
  const count = (wanted: string) => entries.filter((entry) => entry.verdict === wanted).length;
  const figures = simulatedFigures(entries);
  const having = (outcome: SimulatedFailureOutcome) =>
    countFailedClusters(figures, ({ outcomes }) => outcomes.includes(outcome));
  const unchecked = entries.reduce((sum, { simulated }) => sum + (simulated?.unchecked ?? 0), 0);
  const section = (title: string, lines: readonly string[]) =>
    lines.length === 0 ? [] : [[title, ...lines].join('\n')];
  const evidence = [
    `${countWithNoun(entries.length, 'cluster')} with ${countWithNoun(figures.checks, 'check')}: ${count('pass')} passed, ${count('deviates')} ended by known issues, ${count('fail')} failed, ${count('inconclusive')} without a verdict.`,
    `Clusters that lost protected messages: ${having('lost')}; that lost others, as the settings allow: ${having('allowed')}; whose replicas diverged: ${having('diverged')}; that did not recover: ${having('unrecovered')}.`,
    ...allowedLossLines(entries),
    ...loneLossSentences(sumOfLoneLosses(entries.flatMap(({ simulated }) => simulated?.loneLosses ?? []))),
    `Most consecutive checks without a failure: ${figures.longestRun}.`,
    ...(unchecked === 0
      ? []
      : [`Not checked, because a failure ended their cluster: ${countWithNoun(unchecked, 'message')}.`]),
    ...progressLines(entries, [], reruns),
    `${replays.filter(({ isSame }) => isSame).length} of ${countWithNoun(replays.length, 'sampled seed')} replayed exactly.`,
  ];
  const details = [
    ...section('Writes stopped, in simulated seconds:', stopLines(figures)),
    ...section(
      'Violations, which only real processes can prove:',
      findings.flatMap((finding, i) => findingLines(finding, i + 1, results)),
    ),
    ...section(
      'Unexplained, but not shown to be more frequent than on the baseline:',
      entries
        .filter(({ simulated }) => simulated?.isInherited)
        .map(({ cause, schedule }) => `- ${cause!.text}, at seed ${schedule.seed}`),
    ),
    ...section('Other violations while shrinking, whose schedules are in reruns.ndjson:', strayLines(results)),
    ...section('Without a verdict:', errorLines(results)),
    ...section(
      'Known issues that fit a failure, which ends its cluster before the last check of deliveries:',
      issueLines(entries),
    ),
    ...section('To replay a seed:', [`  ${commands.replay('SEED')}`]),
  ];
  const violations = `${countWithNoun(findings.length, 'new violation')} seen in simulation.`;
  return {
    details,
    verdict: campaignVerdictText(violations, verdict),
    evidence,
    notTested: ['real processes', 'the seeds that the search has not reached'],
  };
}

function stopLines({ stops }: SimulatedFigures): string[] {
  const seconds = (ms: number | null) => (ms === null ? 'no end' : (ms / 1000).toFixed(1));
  const rows = Object.entries(stops).map(([round, { count, medianMs, longestMs }]) => [
    round,
    String(count),
    seconds(medianMs),
    seconds(longestMs),
  ]);
  return rows.length === 0
    ? []
    : tableLines([['Faults', 'Times', 'Median', 'Longest'], ...rows], { isRight: (column) => column > 0 });
}

function findingLines(
  { cause, folder, isExamined, shown, plays, comparison }: CampaignFinding,
  number: number,
  results: Results,
): string[] {
  const clusters = results.entries.filter((entry) => entry.cause?.text === cause).length;
  const [cluster, ...story] = readStory(path.join(results.folder, folder));
  const state = isExamined
    ? `The shrunk schedule also fails with ${shown} of ${plays} other seeds.`
    : 'Resume the search to shrink it further.';
  const lines = [
    ...(comparison ?? (shouldShrink(results.entries[0]?.simulated?.origin) ? [state] : [])),
    cluster,
    ...(story.length > storyLines ? ['…'] : []),
    ...story.slice(-storyLines),
  ];
  return ['', `${number}. ${cause} (${countWithNoun(clusters, 'cluster')})`, ...lines.map((line) => `   ${line}`)];
}

function strayLines({ findings, reruns }: Results): string[] {
  const others = reruns.filter(
    ({ of, verdict, cause }) =>
      verdict === 'fail' &&
      !['replay', 'baseline'].includes(of) &&
      !findings.some(({ key }) => isDeepStrictEqual(key, cause?.key)),
  );
  return Array.from(
    Map.groupBy(others, ({ cause }) => JSON.stringify(cause?.key)).values(),
    (same) => `- ${same[0]!.cause!.text} (${countWithNoun(same.length, 'rerun')})`,
  );
}

function errorLines({ entries, reruns }: Results): string[] {
  const errors = Map.groupBy(
    [...entries, ...reruns].filter(({ error }) => error !== undefined),
    ({ error }) => error!.split('\n', 2).join(' '),
  );
  return [
    ...Array.from(errors, ([text, same]) => `- ${text} (${casesText(same)})`),
    ...reruns
      .filter(({ of, isSame }) => of === 'replay' && !isSame)
      .map(({ schedule }) => `- Seed ${schedule.seed} gave two different histories.`),
  ];
}

function issueLines(entries: readonly JournalEntry[]): string[] {
  return simulatedIssues()
    .map((issue) => ({ issue, explained: entries.filter(({ knownIssues }) => knownIssues?.includes(issue.id)) }))
    .filter(({ explained }) => explained.length > 0)
    .sort((a, b) => b.explained.length - a.explained.length)
    .map(
      ({ issue: { id, unconfirmed }, explained }) =>
        `- ${id}${unconfirmed ? ', seen only in simulation' : ''} (${casesText(explained)})`,
    );
}

function casesText(entries: readonly Pick<JournalEntry, 'schedule' | 'knownIssues'>[]): string {
  const clearest = entries.find(({ knownIssues }) => knownIssues?.length === 1) ?? entries[0]!;
  return `${countWithNoun(entries.length, 'cluster')}, such as seed ${clearest.schedule.seed}`;
}
