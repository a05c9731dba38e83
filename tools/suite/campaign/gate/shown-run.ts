// Presents the run that demonstrates a finding: prints its steps, with the expected and observed result of each failed
// step, and writes its HTML page.
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { displayPath } from '../../../base/paths/user-folder.ts';
import { violationsInFailure } from '../../../lab/judge/checks.ts';
import { auditStep, failedSteps, markStepFailed, failureFieldsOf } from '../../report/decide.ts';
import { failureDetailsOfStep } from '../../report/failure-details.ts';
import { renderHtml } from '../../report/html/page.ts';
import { checkDescriptions } from '../../report/text/check-descriptions.ts';
import { describeFailure } from '../../report/text/plain-failure.ts';
import { readableJson, truncateWithEllipsis, valueLengthMax } from '../../report/text/readable-json.ts';
import { reportSchemaVersion, type RunReport, type ScenarioResult, type StepResult } from '../../report/types.ts';
import { symptomsOfSteps } from './symptoms.ts';

/** A run that was repeated for its evidence. */
export interface ShownRun {
  /** The run's result, without known issues applied. Its `evidence` path is relative to the finding's folder. */
  readonly result: ScenarioResult;
  readonly profile: string;
  readonly seed: number;
  /** Lines that tell the user how to repeat the run. */
  readonly pointers: readonly string[];
}

export type ShownBuild = Pick<RunReport, 'target' | 'fixes' | 'knownFailing'>;

interface PageOptions {
  readonly build: ShownBuild;
  /** Sentences to show after the reason for the failure. */
  readonly clues: readonly string[];
  readonly folder: string;
}

/** A symptom, and its count on each build for the seed of the shown run. */
export interface ShownSymptom {
  readonly symptom: string;
  readonly build: number;
  readonly baseline: number;
}

const textLengthMax = 400;

/** Adds a failed final audit to the result if no step reports the symptom, as with a count of repeated messages. */
export function withSymptomAsFailure(
  result: ScenarioResult,
  { symptom, build, baseline }: ShownSymptom,
): ScenarioResult {
  if (symptomsOfSteps(result.steps).includes(symptom)) return result;
  const seen = `this build has ${build}`;
  const expected = `the count of "${symptom}" is about ${baseline}, as on the baseline`;
  const audit = auditStep(result.startedMs + result.durationMs);
  const steps = [...result.steps, markStepFailed(audit, { kind: 'assertion', message: seen, expected, seen }, 'fail')];
  return { ...result, steps, verdict: 'fail', ...failureFieldsOf(failedSteps(steps)[0]!) };
}

export function stepLines(result: ScenarioResult): string[] {
  const { name, steps, asked } = result;
  const failed = failedSteps(steps);
  const settings = new Set(asked.map(({ key, value }) => `${key}=${value}`));
  const linesOf = (step: StepResult) => {
    const text = step.kind === 'Hook' ? 'The final audit' : `${step.keyword.trim()} ${step.text}`;
    if (failed.includes(step)) return [`  ✗ ${text}`, ...failureLines(step, result)];
    return step.kind === 'Hook' ? [] : `  ${step.status === 'PASSED' ? '✓' : '-'} ${text}`;
  };
  return [
    `Scenario: ${name}`,
    ...(settings.size === 0 ? [] : [`  Settings: ${[...settings].join(', ')}`]),
    ...steps.flatMap(linesOf),
  ];
}

/** Writes the run's HTML report, and returns a line of output that gives its path. */
export function writeFindingPage({ result, profile, seed }: ShownRun, { build, clues, folder }: PageOptions): string {
  const file = path.join(folder, 'report.html');
  const whole: RunReport = {
    ...build,
    profile,
    seed,
    schema: reportSchemaVersion,
    run: path.basename(folder),
    simulated: true,
    guest: null,
    selection: { features: [result.id ?? result.uri], tags: null },
    shard: null,
    startedMs: result.startedMs,
    durationMs: result.durationMs,
    versions: {},
    ending: result.plannedEnding,
    scenarios: [{ ...result, clues }],
  };
  writeFileSync(file, renderHtml(whole, [], folder));
  return `The failure's page: ${displayPath(file)}`;
}

function failureLines(step: StepResult, { broken }: ScenarioResult): string[] {
  const details = failureDetailsOfStep(step);
  const checks = new Set(violationsInFailure(details).map(({ check }) => check));
  const violations = [...checks].flatMap((check) => broken.find((violation) => violation.check === check) ?? []);
  const ofCheck = violations.map((violation) => {
    const { summary, singular, examples } = violation;
    const row = readableJson(examples[0] ?? '');
    const example = row === '' || row.length > valueLengthMax ? '' : ` (first: ${row})`;
    const expected = checkDescriptions[violation.check]?.[0] ?? `the check "${violation.check}" passes`;
    return { expected, seen: (singular ?? summary) + example };
  });
  const fallback = { expected: step.kind === 'Outcome' ? step.text : 'the step succeeds' };
  const phase = details.phase === undefined ? '' : `, when ${details.phase}`;
  return (ofCheck.length > 0 ? ofCheck : [describeFailure(details, fallback)]).flatMap(({ expected, seen }) => [
    `      Expected: ${expected}${phase}`,
    `      Observed: ${truncateWithEllipsis(seen, textLengthMax)}`,
  ]);
}
