import { toPrintableLine } from '../../base/text/one-line.ts';
import { countWithNoun, secondsText } from '../../base/text/units.ts';
import { maxWriteGapMs } from '../../lab/judge/invariants/writes.ts';
import {
  consumerDoubtKinds,
  type Doubt,
  type Interruption,
  type ProgramMessages,
  type ProgramResult,
} from '../../lab/judge/program/result.ts';
import { failureDetailsOfResult } from '../report/failure-details.ts';
import { type CheckName, isLoss } from '../../lab/judge/checks.ts';
import type { ScenarioResult, FailureTableView, Verdict } from '../report/types.ts';
import { verdictReasonText } from '../report/verdict.ts';
import { countAcknowledgedInTopics, coverageNotes, noFindingsSummary } from './program-coverage.ts';
import { type ProgramFinding, messageFindings, outageFindings, unknownResultsClause } from './program-findings.ts';
import { knownIssueRemarks } from './rows.ts';
import { withNumberedRemarks } from './view.ts';
import { checkDescriptions } from '../report/text/check-descriptions.ts';

export interface ProgramRow {
  readonly failure: string;
  /** The scenario's verdict. Null if the scenario has not run. */
  readonly verdict: Verdict | null;
  /** The program's measurements. Null if the scenario did not get as far as measuring. */
  readonly result: ProgramResult | null;
  /** What was found, each as a clause. Empty if nothing went wrong. */
  readonly findings: readonly string[];
  readonly remedies: readonly string[];
}

export interface ProgramTable {
  readonly program: string;
  readonly server: string;
  readonly rows: readonly ProgramRow[];
  readonly notes: readonly string[];
}

const countHeadings = ['Acknowledged', 'Lost', 'Missed', 'Twice', 'Out of order', 'Waiting'];
const heading = ['Failure', ...countHeadings, 'Sending stops', 'Consuming stops', 'See'];

export function programRowOf(
  failure: string,
  scenario: ScenarioResult | undefined,
  result: ProgramResult | null,
): ProgramRow {
  const ofServer = [...new Map(scenario?.broken.map((broken) => [broken.check, broken])).values()].flatMap(
    serverFinding,
  );
  const found = [
    ...ofServer,
    ...(result?.messages === undefined
      ? ofServer.length > 0
        ? []
        : [unfinished(scenario)]
      : messageFindings(result.messages, scenario!)),
    ...(result === null ? [] : outageFindings(result, scenario!)),
  ].filter(([applies]) => applies);
  if (scenario?.verdict === 'fail' && found.every(([, clause]) => clause === null))
    found.push([true, 'a check of the cluster fails', toPrintableLine(verdictReasonText(scenario))]);
  return {
    failure,
    verdict: scenario?.verdict ?? null,
    result,
    findings: found.flatMap(([, clause]) => clause ?? []),
    remedies: [...found.map(([, , remedy]) => remedy), ...knownIssueRemarks(scenario)],
  };
}

/**
 * The checks, other than those for losses, whose violations `messageFindings` and `outageFindings` already describe.
 */
const ofMessages: ReadonlySet<string> = new Set<CheckName>([
  'contents',
  'one-value-per-place',
  'consumed-in-order',
  'timer-not-early',
  'rolled-back-never',
  'recalled-never',
  'program-duplicates',
  'program-outage',
]);

/**
 * Returns a finding for a violation that no column of the table shows. `--program` prints only the table, so the
 * violation would otherwise go unreported.
 */
function serverFinding({ check, summary, text }: ScenarioResult['broken'][number]): ProgramFinding[] {
  if (ofMessages.has(check) || isLoss({ check }) || !(check in checkDescriptions)) return [];
  const [, symptom] = checkDescriptions[check]!;
  return [[true, symptom, `The server failed the check ${check}: ${toPrintableLine(summary ?? text)}.`]];
}

function unfinished(scenario: ScenarioResult | undefined): ProgramFinding {
  if (scenario === undefined) return [true, unknownResultsClause, 'The scenario has not run.'];
  const { kind, message, fields } = failureDetailsOfResult(scenario);
  const hasExited = kind === 'process-exit' && fields?.process === undefined;
  const text = hasExited || kind === 'invalid-scenario' ? message : verdictReasonText(scenario);
  return [
    true,
    hasExited ? 'the program exits' : unknownResultsClause,
    text.split('\n').map(toPrintableLine).join(' '),
  ];
}

export function programTableView({ program, server, rows, notes }: ProgramTable): FailureTableView {
  const findings = [...new Set(rows.flatMap((row) => row.findings))];
  const checked = rows.flatMap(({ result }) => result?.messages ?? []);
  const outcome = findings.length === 0 ? noFindingsSummary(checked) : findings.join('; ');
  const abandoned = checked.reduce((sum, counts) => sum + counts.abandoned, 0);
  // The count is a lower bound, because the lab never sees a send that fails inside the client for lack of a route or a
  // connection.
  const unsent =
    abandoned === 0
      ? ''
      : `; at least ${countWithNoun(abandoned, 'failed send was', 'failed sends were')} never sent again`;
  return {
    title: `The program “${program}” while servers fail, on ${server}`,
    summary: [`In ${countWithNoun(rows.length, 'scenario')}: ${outcome}${unsent}.`],
    isHarmless: findings.length === 0 && checked.every((counts) => counts.abandoned === 0 || counts.reportsSends),
    heading,
    ...withNumberedRemarks(
      rows.map(({ failure, result, remedies }) => ({ cells: [failure, ...cellsOf(result)], remarks: remedies })),
    ),
    notes: [...coverageNotes(checked), ...notes],
  };
}

function cellsOf(result: ProgramResult | null): string[] {
  const { messages, wasOverloaded = true, sending, consuming, worstQueue = consuming, watchedMs = 0 } = result ?? {};
  const stopText = (interruption: Interruption | null | undefined) => {
    if (wasOverloaded || interruption === undefined) return 'unknown';
    if (interruption === null) return 'not active';
    if (!interruption.hasResumed) return `over ${secondsText(Math.min(watchedMs, interruption.stoppedMs), 0)}`;
    return interruption.stoppedMs < maxWriteGapMs
      ? `under ${secondsText(maxWriteGapMs, 0)}`
      : secondsText(interruption.stoppedMs, 0);
  };
  const overall = stopText(consuming);
  const worst = stopText(worstQueue);
  const stops = [stopText(sending), overall === worst ? overall : `${overall}, worst queue ${worst}`];
  return [...(messages === undefined ? countHeadings.map(() => 'unknown') : countCells(messages)), ...stops];
}

function countCells(messages: ProgramMessages): string[] {
  const { topics, doubts, lostByServer, lostRetries, unconfirmed, revoked, unprocessed, overdue } = messages;
  const parts = (counts: Readonly<Record<string, number>>) =>
    Object.entries(counts)
      .flatMap(([what, count]) => (count > 0 ? `${count} ${what}` : []))
      .join(', ');
  const isAboutLoss = ({ kind }: Doubt) => !consumerDoubtKinds.some((doubt) => doubt === kind);
  return [
    countAcknowledgedInTopics(topics),
    parts({
      'by the server': lostByServer + lostRetries,
      'by the program': unconfirmed + revoked,
      altered: messages.altered,
    }) || (doubts.some(isAboutLoss) ? 'unknown' : 0),
    unprocessed + overdue + messages.overdueRetries + messages.notRedelivered || (doubts.length > 0 ? 'unknown' : 0),
    messages.duplicates,
    messages.outOfOrder,
    parts({
      'not due': messages.scheduled,
      undecided: messages.undecided,
      uncommitted: messages.uncommitted,
      'in retry': messages.retrying,
      'dead-lettered': messages.deadLetters,
    }) || 0,
  ].map(String);
}
