import { listText } from '../../base/text/list.ts';
import { countWithNoun } from '../../base/text/units.ts';
import type { Verdict } from '../../base/verdict.ts';
import type { KnownFailingList } from '../../model/known-issues/known-failing.ts';
import { hasExcessLosses, sumOfLoneLosses } from './gate/lone-losses.ts';
import type { CampaignJournal, JournalEntry } from './journal.ts';
import { hasNoArtificialDamage } from './search-record.ts';

/** What the user has said about the failures of a search. */
export interface CampaignTerms {
  readonly knownFailing?: KnownFailingList;
  /** True with `--fail-on new`, where the comparison with the baseline decides what is a finding. */
  readonly hasBaseline?: boolean;
  /** True with `--conf`. A loss then fails the search even if the settings allow it. */
  readonly isUsersCluster?: boolean;
}

export interface CampaignVerdict extends Verdict {
  /** The known issues that ended a schedule, and that the user has not excused. */
  readonly unexcusedIssues: readonly string[];
  /** The acknowledged messages that the user's settings lost. */
  readonly lostBySettings: number;
  /** The schedules that certainly lost messages, although a busy machine left them without a cause. */
  readonly lossySchedules: number;
}

/** Judges a search, real or simulated. */
export function campaignVerdict(
  { entries, findings, reruns }: Pick<CampaignJournal, 'entries' | 'findings' | 'reruns'>,
  { knownFailing, hasBaseline = false, isUsersCluster = false }: CampaignTerms = {},
): CampaignVerdict {
  const judged = hasBaseline ? [] : entries;
  const issues = judged.flatMap(({ cause, knownIssues }) =>
    cause?.isKnown && !cause.isArtificial ? (knownIssues ?? [cause.text]) : [],
  );
  const ofUser = isUsersCluster ? judged.filter(hasNoArtificialDamage) : [];
  const facts = {
    unexcusedIssues: unexcusedAmong(issues, knownFailing),
    lostBySettings: ofUser.reduce((sum, { allowed = 0 }) => sum + allowed, 0),
    lossySchedules: judged.filter((entry) => entry.loss === 'yes' && !entry.cause && hasUnexplainedLoss(entry)).length,
  };
  if (findings.length + facts.unexcusedIssues.length + facts.lostBySettings + facts.lossySchedules > 0)
    return { outcome: 'failed', ...facts };
  const doubts = [
    !entries.some(hasResult),
    entries.some(hasUnexplainedLoss),
    [...entries, ...reruns].some(({ error }) => error !== undefined),
    reruns.some(({ of, isSame }) => of === 'replay' && !isSame),
    hasExcessLosses(sumOfLoneLosses(entries.flatMap(({ simulated }) => simulated?.loneLosses ?? []))),
  ];
  return { outcome: doubts.includes(true) ? 'undecided' : 'passed', ...facts };
}

export function unexcusedAmong(issues: readonly string[], list?: KnownFailingList): string[] {
  return [...new Set(issues)].filter((id) => list?.lines[id] === undefined);
}

/** Whether messages were missing, and neither a known issue, a finding nor artificial damage accounts for them. */
export function hasUnexplainedLoss(entry: JournalEntry): boolean {
  const { cause, loss, missing = !cause && (loss === 'suspected' || loss === 'yes') } = entry;
  return missing && cause?.isKnown !== false && hasNoArtificialDamage(entry);
}

const hasResult = ({ verdict, faults, cause }: JournalEntry): boolean =>
  !['inconclusive', 'unsupported'].includes(verdict) && faults !== 0 && !cause?.isArtificial;

/**
 * The result line of a search.
 * @param violations the sentence that counts its violations
 */
export function campaignVerdictText(violations: string, verdict: CampaignVerdict): string {
  const { outcome, unexcusedIssues, lostBySettings, lossySchedules } = verdict;
  return [
    violations,
    ...unexcusedIssuesSentences(unexcusedIssues),
    ...(lostBySettings === 0 ? [] : [`Your settings lost ${countWithNoun(lostBySettings, 'acknowledged message')}.`]),
    ...(lossySchedules === 0 ? [] : [`Messages were lost in ${countWithNoun(lossySchedules, 'schedule')}.`]),
    ...(outcome === 'undecided' ? ['The search is inconclusive.'] : []),
  ].join(' ');
}

export function unexcusedIssuesSentences(issues: readonly string[]): string[] {
  return issues.length === 0 ? [] : [`Failed by known issues that no --known-failing file lists: ${listText(issues)}.`];
}
