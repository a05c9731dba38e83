import { countWithNoun } from '../../base/text/units.ts';
import { countUnfinished, type JudgedResults, runVerdict, type RunVerdict } from './run-verdict.ts';
import { messageTotalsSentences } from './text/message-account.ts';
import { truncateWithEllipsis } from './text/readable-json.ts';
import { auditRemarks } from './text/audit-remarks.ts';
import { isProvenFailure } from './decide.ts';
import { gateTag, omittedGateFaultLines } from './gate-faults.ts';
import { lossOf, lossText, mayHaveLost } from './loss.ts';
import { failedStep, severityRank, failureReasonOf, stepsToFailure } from './text/reason.ts';
import { type RunReport, type ScenarioResult, type Verdict, verdicts } from './types.ts';
import { verdictWords } from './verdicts.ts';
import { leftUncheckedText, earlierFailedStepText } from './text/left-unchecked.ts';
import { scenariosNeedingRealProcesses, needsRealProcessesText } from './text/real-only.ts';

type Results = JudgedResults & Pick<RunReport, 'simulated'>;
type SelectedResults = Results & Partial<Pick<RunReport, 'skipsEndings' | 'ending' | 'selection' | 'shard'>>;

/** The one-line result: `2 of 226 scenarios failed: acknowledged messages are lost when the master is killed.` */
export function runSummary(results: Results): string {
  const { scenarios } = results;
  const left = countUnfinished(results);
  const sentences = [answerOf(runVerdict(results), scenarios), ...lossesOf(scenarios)];
  const answer = [...(results.simulated ? ['In simulation:'] : []), ...sentences].join(' ');
  if (left === 0) return answer;
  return `Incomplete: ${scenarios.length} of ${countWithNoun(scenarios.length + left, 'scenario')} finished. ${answer}`;
}

function answerOf(verdict: RunVerdict, scenarios: readonly ScenarioResult[]): string {
  const { failed, undecided, excused } = verdict;
  const unsupported = counter(scenarios)('unsupported');
  const ran = scenarios.length - unsupported;
  const of = countWithNoun(ran, 'scenario');
  if (scenarios.length === 0) return 'No scenario ran.';
  if (ran === 0) return `Nothing was tested: ${countWithNoun(unsupported, 'scenario')} not supported here.`;
  if (failed.length > 0) return failuresText(failed, ran);
  if (undecided.length > 0) {
    const isQuiet = [...excused, ...undecided].every(({ verdict }) => verdict === 'inconclusive');
    const share = `${undecided.length} of ${countWithNoun(Math.max(ran, undecided.length), 'scenario')}`;
    return isQuiet
      ? `No scenario failed, but ${share} could not be completed.`
      : `No failure is unexpected, but ${share} could not be decided.`;
  }
  if (excused.length === ran) return `${ran === 1 ? 'The scenario fails' : `All ${of} fail`} as you expect.`;
  if (excused.length > 0)
    return `${ran - excused.length} of ${of} passed; the ${excused.length === 1 ? 'other one fails' : `other ${excused.length} fail`} as you expect.`;
  return ran === 1 ? 'The scenario passed.' : `All ${of} passed.`;
}

function failuresText(failed: readonly ScenarioResult[], ran: number): string {
  const subject = ({ length }: readonly unknown[]) => (ran === 1 ? 'The scenario' : `${length} of ${ran} scenarios`);
  const { known = [], others = [] } = Object.groupBy(failed, ({ verdict, knownIssues = [] }) =>
    verdict === 'deviates' || (verdict !== 'fail' && knownIssues.length > 0) ? 'known' : 'others',
  );
  const withIssues = known.length === 1 ? 'fails with a known issue' : 'fail with known issues';
  if (others.length === 0) return `${subject(known)} ${withIssues}.`;
  const more = known.length === 0 ? '' : ` ${known.length} more ${withIssues}.`;
  return `${subject(others)} failed${worstSymptom(others)}.${more}`;
}

/** Sentences about lost messages that the result of their scenario does not name. */
function lossesOf(scenarios: readonly ScenarioResult[]): string[] {
  const known = scenarios.filter((scenario) => scenario.verdict === 'deviates' && mayHaveLost(scenario)).length;
  const open = scenarios.filter((scenario) => scenario.verdict === 'inconclusive' && mayHaveLost(scenario)).length;
  return [
    ...(known === 0 ? [] : [`${countWithNoun(known, 'scenario')} lost acknowledged messages through known issues.`]),
    ...(open === 0 ? [] : [`Acknowledged messages were missing in ${countWithNoun(open, 'inconclusive scenario')}.`]),
  ];
}

/** The symptom of the most severe failure, or of the first among equals. */
function worstSymptom(failed: readonly ScenarioResult[]): string {
  const worstFirst = failed.toSorted((a, b) => severityRank(a) - severityRank(b));
  // Only a loss makes a run fail with a scenario that has neither failed nor shown a known issue.
  const symptomOf = (scenario: ScenarioResult) =>
    scenario.verdict === 'fail' ? failureReasonOf(scenario)?.symptom : 'acknowledged messages are lost';
  const symptoms = new Set(worstFirst.map(symptomOf));
  const [first] = symptoms;
  if (!first) return '';
  return `${symptoms.size === 1 ? ': ' : ', the most serious one because '}${first}`;
}

/**
 * Notes on the messages, on inconclusive, flaky and unsupported scenarios and on the final audits. Empty if there are
 * none.
 */
export function runRemarks(results: SelectedResults): string {
  const { scenarios } = results;
  const without = optionWithoutEndings(results);
  const ofGate = faultsLeftOutOfGate(results);
  const cut = scenarios.filter(
    (scenario) => scenario.verdict === 'deviates' && leftUncheckedText(scenario).length > 0,
  ).length;
  const flaky = scenarios.filter(isFlaky).length;
  const unsimulated = scenariosNeedingRealProcesses(scenarios).length;
  const [inconclusive, unsupported = 0] = (['inconclusive', 'unsupported'] as const).map(counter(scenarios));
  return [
    ...messageTotalsSentences(scenarios),
    inconclusive === 0 ? '' : `${inconclusive} inconclusive: the test could not be carried out, so there is no result.`,
    flaky === 0 ? '' : `${flaky} of them flaky: failed once, but not when rerun alone.`,
    unsimulated === 0 ? '' : needsRealProcessesText(unsimulated),
    unsupported === unsimulated
      ? ''
      : `${unsupported - unsimulated} not supported: the tested release or this machine lacks what they need.`,
    cut === 0 ? '' : `Known issues left steps or the final audit unfinished in ${countWithNoun(cut, 'scenario')}.`,
    ...auditRemarks(scenarios),
    without === null ? '' : `Left out of the final audit: all restarts and failovers, because of ${without}.`,
    ofGate.length === 0 ? '' : `\nFaults that the gate left out:\n- ${ofGate.join('\n- ')}`,
  ]
    .filter((text) => text !== '')
    .join(' ')
    .replaceAll(/ ?\n\s*/g, '\n')
    .trim();
}

/**
 * Returns the option that turned off the final restarts, or null. `--no-endings` is not reported for a table of
 * failures, which never has final restarts.
 */
export function optionWithoutEndings({ skipsEndings, ending, table }: SelectedResults): string | null {
  return skipsEndings && table === undefined ? '--no-endings' : ending === 'none' ? '--ending none' : null;
}

export function faultsLeftOutOfGate({ scenarios, selection, shard = null, left = 0 }: SelectedResults): string[] {
  const isGate = scenarios.some(({ plannedFaults }) => plannedFaults) && selection?.tags?.includes(gateTag);
  return isGate ? omittedGateFaultLines(scenarios, shard !== null && left === 0) : [];
}

function counter(scenarios: readonly ScenarioResult[]): (verdict: string) => number {
  return (verdict) => scenarios.filter((scenario) => scenario.verdict === verdict).length;
}

export function verdictCountsText(scenarios: readonly ScenarioResult[]): string {
  const count = counter(scenarios);
  const each = verdicts.filter((verdict) => count(verdict) > 0).map((verdict) => countOf(verdict, count(verdict)));
  return [countWithNoun(scenarios.length, 'scenario'), each.join(', ')].filter((part) => part !== '').join(': ');
}

function countOf(verdict: Verdict, count: number): string {
  return verdict === 'deviates' ? countWithNoun(count, 'known issue') : `${count} ${verdictWords[verdict]}`;
}

export function isFlaky({ verdict, runs }: ScenarioResult): boolean {
  return verdict === 'inconclusive' && runs?.[0]?.verdict === 'fail';
}

/** How often a proven failure occurred, if the scenario ran more than once. */
function frequencyOf(scenario: ScenarioResult): string {
  const { runs } = scenario;
  if (runs === undefined || !isProvenFailure(scenario)) return '';
  return ` This occurred in ${runs.filter(isProvenFailure).length} of ${runs.length} runs.`;
}

export function verdictLabel(scenario: ScenarioResult): string {
  return isFlaky(scenario) ? 'flaky' : verdictWords[scenario.verdict];
}

const reasonLengthMax = 600;

/** Why a scenario did not pass. Empty if it passed. */
export function verdictReasonText(scenario: ScenarioResult): string {
  const found = failureReasonOf(scenario)?.text ?? '';
  const all = isFlaky(scenario) ? `It failed once, but not when rerun alone. The first time: ${found}` : found;
  return truncateWithEllipsis(all, reasonLengthMax) + creditText(scenario) + frequencyOf(scenario);
}

/** Returns the reason why a scenario did not pass, followed by hints on where to look for the cause. */
export function reasonWithClues(scenario: ScenarioResult): string {
  return [verdictReasonText(scenario), ...failureRemarks(scenario)].join(' ');
}

export const stepsHeading = 'Steps before the failure:';

/** A numbered list of the steps that led to a failure, with its heading. Empty if the reason needs none. */
export function stepLines(scenario: ScenarioResult): string[] {
  const lines = stepsToFailure(scenario).map((text, i) => `  ${i + 1}. ${text}`);
  return lines.length === 0 ? [] : [stepsHeading, ...lines];
}

/** Like `reasonWithClues`, followed by `stepLines`, for outputs that allow several lines. */
export function reasonWithSteps(scenario: ScenarioResult): string {
  return [reasonWithClues(scenario), ...stepLines(scenario)].join('\n');
}

/**
 * Returns the sentences that follow the reason for a failure: another failed step, hints on where to look, and what was
 * left unchecked.
 */
export function failureRemarks(scenario: ScenarioResult): string[] {
  return [...earlierFailedStepText(scenario), ...(scenario.clues ?? []), ...leftUncheckedText(scenario)];
}

/** How many messages known issues lost, or how many of a failure's lost messages they leave unexplained. */
function creditText(scenario: ScenarioResult): string {
  if (scenario.verdict === 'deviates')
    return mayHaveLost(scenario) ? ` Lost: ${lossText(lossOf(scenario).parts)}.` : '';
  const { issues = [], unexplainedMessages } = failedStep(scenario)?.credit ?? {};
  if (unexplainedMessages === undefined) return '';
  return ` Known issues (${issues.join(', ')}) do not explain ${unexplainedMessages} of the lost messages.`;
}
