// Formats the scenarios that did not pass for the terminal. Each scenario is mentioned only once.
import { listText } from '../../../base/text/list.ts';
import { splitShownAndFolded } from '../../../base/text/result.ts';
import { countWithNoun } from '../../../base/text/units.ts';
import { wrapForTerminal } from '../../../base/text/wrap.ts';
import { failedSteps } from '../decide.ts';
import { hadMissingMessages, lossOf, lossText, mayHaveLost } from '../loss.ts';
import { realProcessesCommand, replayCommand } from '../replay.ts';
import { featureFileText } from '../text/feature-file.ts';
import { isSmallEnoughToNarrate } from '../text/narrative.ts';
import { scenariosNeedingRealProcesses } from '../text/real-only.ts';
import { failedStep, failureReasonOf, severityRank, otherViolationTexts } from '../text/reason.ts';
import type { RunReport, ScenarioResult, StepResult } from '../types.ts';
import { verdictReasonText, failureRemarks, verdictLabel } from '../verdict.ts';

const withStepsMax = 2;
const linesMax = 5;

const wrapped = (text: string): string => wrapForTerminal(text, process.stdout);
const nameOf = ({ id, name }: ScenarioResult) => id ?? name;

/**
 * Returns the failed scenarios, followed by the inconclusive ones. Within each group, failures that are new since the
 * baseline come first, and then the most serious.
 */
export function failedAndInconclusiveScenarios({ scenarios }: RunReport): ScenarioResult[] {
  const isOld = ({ published }: ScenarioResult) => Number(published?.change !== 'new-failure');
  return ['fail', 'inconclusive'].flatMap((verdict) =>
    scenarios
      .filter((scenario) => scenario.verdict === verdict)
      .sort((a, b) => isOld(a) - isOld(b) || severityRank(a) - severityRank(b)),
  );
}

export function failureBlocks(report: RunReport, isVerbose: boolean): string[] {
  const all = failedAndInconclusiveScenarios(report);
  const whole = isVerbose ? all : all.slice(0, withStepsMax);
  const { shown, folded } = splitShownAndFolded(all.slice(whole.length), linesMax, hadMissingMessages);
  // The first failure needs no replay command here, because the run's suggested next step gives it.
  const blocks = whole.map(
    (result, i) => stepsBlock(result) + (i === 0 ? '' : `\n  Repeat: ${replayCommand(report, result)}`),
  );
  const more = folded.length === 0 ? [] : [`… and ${folded.length} more, in the report`];
  return [...blocks, [...shown.map(failureLine), ...more].join('\n')];
}

/**
 * Formats the scenarios that hit known issues. A small or verbose run shows each scenario's steps. A larger run gets
 * one line for each issue instead.
 */
export function knownIssueBlocks(report: RunReport, isVerbose: boolean): string[] {
  const all = report.scenarios.filter(({ verdict }) => verdict === 'deviates');
  if (isVerbose || isSmallEnoughToNarrate(report)) return all.map(stepsBlock);
  const issues = [
    ...Map.groupBy(
      all,
      (result) => result.knownIssues?.join(', ') ?? result.knownIssue ?? failureReasonOf(result)!.text,
    ),
  ];
  const { shown, folded } = splitShownAndFolded(issues, linesMax, ([, issueResults]) =>
    issueResults.some(hadMissingMessages),
  );
  const lines = shown.map(([issue, issueResults]) => {
    const losses = issueResults
      .filter(mayHaveLost)
      .map((result) => `${lossText(lossOf(result).parts)} of ${nameOf(result)}`);
    const where = losses.length === 0 ? `in ${listText(issueResults.map(nameOf))}` : `lost ${losses.join('; ')}`;
    return wrapped(`KNOWN ISSUE  ${issue}: ${where}.`);
  });
  const more = folded.length === 0 ? [] : [`… and ${countWithNoun(folded.length, 'more known issue')}, in the report`];
  return [[...lines, ...more].join('\n')];
}

/** Formats the unsupported scenarios, grouped by reason, since many of them lack the same thing. */
export function unsupportedBlocks(report: RunReport): string[] {
  const left = scenariosNeedingRealProcesses(report.scenarios);
  const others = report.scenarios.filter((scenario) => scenario.verdict === 'unsupported' && !left.includes(scenario));
  return [
    ...byReason('NOT SUPPORTED', others),
    ...byReason('NOT SIMULATED', left).map(
      (text) => `${text}\n  run them on real processes: ${realProcessesCommand(report, left)}`,
    ),
  ];
}

function byReason(title: string, results: readonly ScenarioResult[]): string[] {
  const lines = [...Map.groupBy(results, verdictReasonText)].map(
    ([reason, some]) => `  ${countWithNoun(some.length, 'scenario')}: ${reason}`,
  );
  return lines.length === 0 ? [] : [[title, ...lines].join('\n')];
}

/** Formats a scenario's steps, with the reason for the verdict below the step that decided it. */
function stepsBlock(scenario: ScenarioResult): string {
  const { name, requirements, uri, line, steps } = scenario;
  const decisive = failedStep(scenario);
  const failed = failedSteps(steps);
  const remarks = [...otherViolationTexts(scenario), ...failureRemarks(scenario)];
  const reason = [verdictReasonText(scenario), ...remarks].map((text) => `      ${text}`);
  const signOf = (step: StepResult) =>
    failed.includes(step) ? (step.verdict === 'inconclusive' ? '?' : '✗') : step.status === 'PASSED' ? '✓' : '-';
  const hasRun = steps.some(({ kind, status }) => kind !== 'Hook' && status !== 'SKIPPED');
  const textOf = ({ kind, keyword, text }: StepResult) =>
    kind === 'Hook' ? (hasRun ? 'The final audit' : 'The preparation') : `${keyword.trim()} ${text}`;
  const hook = decisive?.kind === 'Hook' ? decisive : failed.find(({ kind }) => kind === 'Hook');
  return wrapped(
    [
      `${labelOf(scenario)}  ${name} (${[...requirements, `${featureFileText(uri)}:${line}`].join(', ')})`,
      ...steps
        .filter((step) => step.kind !== 'Hook' || step === hook)
        .flatMap((step) => [`  ${signOf(step)} ${textOf(step)}`].concat(step === decisive ? reason : [])),
      ...(decisive === null ? reason : []),
    ].join('\n'),
  );
}

function failureLine(scenario: ScenarioResult): string {
  const { answer, parts } = lossOf(scenario);
  const loss = parts.length === 0 ? '' : ` ${answer === 'yes' ? 'Lost' : 'Missing'}: ${lossText(parts)}.`;
  const symptom = failureReasonOf(scenario)?.symptom;
  return wrapped(
    `${labelOf(scenario)}  ${nameOf(scenario)}: ${symptom ? `${symptom}.` : verdictReasonText(scenario)}${loss}`,
  );
}

function labelOf(scenario: ScenarioResult): string {
  return verdictLabel(scenario).toUpperCase();
}
