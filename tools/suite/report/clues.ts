// Says where to look for the cause of a failure. Clues never change a verdict.
import { secondsText } from '../../base/text/units.ts';
import { type ProcessEvidence } from '../../lab/judge/credit/issue-evidence.ts';
import { isLoss, violationsInFailure } from '../../lab/judge/checks.ts';
import { type FaultName, faults } from '../../lab/faults/faults.ts';
import type { KnownIssue } from '../../model/known-issues/known-issue.ts';
import { type FailurePart, failureParts, matchesFailurePart } from '../../model/known-issues/signature.ts';
import { explainingIssuesByStep } from './credit.ts';
import { failureDetailsOfResult, failureDetailsOfStep } from './failure-details.ts';
import { failedStep } from './text/reason.ts';
import type { ScenarioResult } from './types.ts';
import { isProcessFault, type TimedEvent } from '../../lab/judge/history/events.ts';
import { isScenarioInSymptom, attributeViolations } from '../../lab/judge/credit/credit.ts';

interface ClueSources {
  readonly timeline: readonly TimedEvent[];
  readonly processes: readonly ProcessEvidence[];
  /** Issues that Apache has fixed, and that the tested build should not have. */
  readonly fixedIssues: readonly KnownIssue[];
}

interface InjectedFault {
  readonly atMs: number;
  readonly text: string;
}

/** Returns sentences that point to the likely cause of the failure that decided the verdict. */
export function failureClues(result: ScenarioResult, { timeline, processes, fixedIssues }: ClueSources): string[] {
  const parts = failureParts(failureDetailsOfResult(result));
  const similar = fixedIssues.filter((issue) => resembles(issue, result, parts, processes));
  return [...circumstances(result, parts, timeline), ...similar.map(resemblanceText)];
}

/**
 * Describes the faults around the time of a failure. A loss is found long after its cause, so its time is taken to be
 * the acknowledgement of the first lost message.
 */
function circumstances(
  result: ScenarioResult,
  parts: readonly FailurePart[],
  timeline: readonly TimedEvent[],
): string[] {
  const foundMs = failedStep(result)?.endedMs ?? result.startedMs + result.durationMs;
  const at = (ms: number) => `at ${secondsText(ms - result.startedMs)}`;
  const faultSentence = (label: string, fault?: InjectedFault) =>
    fault ? [`${label}: ${fault.text}, ${at(fault.atMs)}.`] : [];
  const past = timeline.filter(({ atMs }) => atMs <= foundMs);
  const injected = injectedFaults(past);
  const [origin] = parts
    .filter(isLoss)
    .flatMap(({ origins = [] }) => origins)
    .sort((a, b) => a.fromMs - b.fromMs);
  if (origin === undefined)
    return [...faultSentence('Last fault before the failure', injected.at(-1)), ...lastRoles(past)];
  const before = injected.findLast(({ atMs }) => atMs <= origin.fromMs);
  const [next, ...later] = injected.filter(({ atMs }) => atMs > origin.fromMs);
  return [
    `${origin.broker} acknowledged the first missing message ${at(origin.fromMs)}.`,
    ...faultSentence('Last fault before that', before),
    ...faultSentence('What the test did next', next),
    ...faultSentence('Last fault before the loss was found', later.at(-1)),
  ];
}

/** Returns the faults of servers, and the faults of links that are not part of a server's fault. */
function injectedFaults(timeline: readonly TimedEvent[]): InjectedFault[] {
  const cutOff = new Set<string>();
  return timeline.flatMap((event) => {
    const { atMs } = event;
    if (event.kind === 'link' && event.what !== 'healed' && !event.link.some((name) => cutOff.has(name)))
      return { atMs, text: `the link from ${event.link.join(' to ')} is ${event.what}` };
    if (event.kind !== 'fault') return [];
    const { server, fault, what } = event;
    if (what === 'mended') cutOff.delete(server);
    else if (!isProcessFault(event)) cutOff.add(server);
    return what === 'begins' ? { atMs, text: `${server} ${faults[fault as FaultName]?.what ?? fault}` } : [];
  });
}

function lastRoles(timeline: readonly TimedEvent[]): string[] {
  const records = new Map(timeline.filter((event) => event.kind === 'record').map((record) => [record.group, record]));
  return Array.from(
    records.values(),
    ({ group, master, inSync }) =>
      `Last seen in ${group}: master ${master ?? 'none'}, SyncStateSet {${inSync.join(', ')}}.`,
  );
}

/**
 * Whether a failure resembles a known issue. In a scenario that the issue names, a matching kind of failure is enough,
 * because another release may log different lines.
 */
function resembles(
  issue: KnownIssue,
  result: ScenarioResult,
  parts: readonly FailurePart[],
  processes: readonly ProcessEvidence[],
): boolean {
  const signatures = (issue.shows ?? [])
    .filter((shown) => isScenarioInSymptom(shown, result))
    .flatMap(({ failure }) => failure);
  if (parts.some((part) => signatures.some((signature) => matchesFailurePart(signature, part)))) return true;
  const step = failedStep(result);
  if (step === null) return false;
  const violations = step.kind === 'Hook' ? violationsInFailure(failureDetailsOfStep(step)) : [];
  // The clue is about a release that should not have the issue.
  const inAudit = attributeViolations(violations, { in: 'audit' }, [{ ...issue, affected: '*' }], processes);
  return (
    explainingIssuesByStep(result, [issue], processes).has(step) || inAudit.some(({ issues }) => issues.length > 0)
  );
}

function resemblanceText({ id, title, fixed, references, source }: KnownIssue): string {
  const code = source.flatMap((entry) => /\b[A-Z][\w.$#]+/.exec(entry.split(' ')[0]!)?.[0] ?? []);
  return `This resembles ${id}, fixed in ${fixed}: ${title} See ${[...new Set(code), references[0]].join(', ')}`;
}
