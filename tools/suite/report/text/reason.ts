import { failedSteps, isPrecondition } from '../decide.ts';
import { isSafetyViolation, violationsInFailure } from '../../../lab/judge/checks.ts';
import { checkDescriptions } from './check-descriptions.ts';
import type { FailureDetails } from '../../../base/failure.ts';
import { failureDetailsOfResult, failureDetailsOfStep } from '../failure-details.ts';
import { capitalized, withFullStop, type ReadableFailure, describeFailure } from './plain-failure.ts';
import { readableJson, valueLengthMax } from './readable-json.ts';
import type { ScenarioResult, StepResult } from '../types.ts';

export interface FailureReason extends ReadableFailure {
  /**
   * A general description of the failure, such as `acknowledged messages are lost when the master is killed`. Null if
   * nothing is wrong.
   */
  readonly symptom: string | null;
}

/** Explains why a scenario did not pass. Returns null for a scenario that passed. */
export function failureReasonOf(scenario: ScenarioResult): FailureReason | null {
  const { verdict, deviation, failure } = scenario;
  if (verdict === 'pass') return null;
  if (deviation !== null) return { symptom: null, expected: null, seen: deviation, text: deviation, data: failure };
  const decisive = decisiveViolation(scenario);
  if (decisive !== undefined) return ofViolation(scenario, decisive);
  const failed = failedStep(scenario);
  if (verdict !== 'fail' || failed === null)
    return { symptom: null, ...describeFailure(failureDetailsOfResult(scenario)) };
  return ofStep(failed, failureDetailsOfResult(scenario), whenOf(scenario));
}

/** The step that decided the verdict. */
export function failedStep({ steps, failure }: ScenarioResult): StepResult | null {
  const failed = failedSteps(steps);
  return failed.find(({ message }) => message === failure) ?? failed[0] ?? null;
}

/** Ranks a failure by its worst violation. Lower is more severe. */
export function severityRank({ broken }: { readonly broken: readonly { readonly check: string }[] }): number {
  const ranks = broken.map(({ check }) => Object.keys(checkDescriptions).indexOf(check)).filter((rank) => rank >= 0);
  return Math.min(Object.keys(checkDescriptions).length, ...ranks);
}

/** The first safety violation of the step that decided the verdict, or else that step's first violation. */
export function decisiveViolation(scenario: ScenarioResult): ScenarioResult['broken'][number] | undefined {
  const { broken, failureDetails, steps } = scenario;
  const violations = failureDetails === undefined ? [] : violationsInFailure(failureDetails);
  const { check } = violations.find(isSafetyViolation) ?? violations[0] ?? {};
  const same = broken.filter((entry) => entry.check === check);
  if (check !== undefined)
    return same.find(({ text }) => failureDetails!.message.includes(text)) ?? same[0] ?? broken[0];
  return failedSteps(steps).length > 1 && failureDetails !== undefined ? undefined : broken[0];
}

/** A sentence for each violated check that the reason does not name, with its first row. */
export function otherViolationTexts(scenario: ScenarioResult): string[] {
  const decisive = scenario.deviation === null ? decisiveViolation(scenario) : undefined;
  return [...Map.groupBy(scenario.broken, ({ check }) => check)]
    .filter(([check]) => scenario.verdict !== 'pass' && check !== decisive?.check)
    .map(([check, [first]]) => withFullStop(`Violated ${check}: ${whatBroke(first!)}${exampleOf(first!)}`));
}

function ofViolation(scenario: ScenarioResult, first: ScenarioResult['broken'][number]): FailureReason {
  const { verdict, broken } = scenario;
  const seen = whatBroke(first);
  const data = broken.map(({ text }) => text).join('\n');
  if (verdict !== 'fail') return { symptom: null, expected: null, seen, text: withFullStop(capitalized(seen)), data };
  const [expected, symptom] = checkDescriptions[first.check] ?? [`the check “${first.check}” passes`, seen];
  const when = whenOf(scenario);
  const text = `${withFullStop(capitalized(seen + exampleOf(first)))} Expected that ${expected}${when}.`;
  return { symptom: symptom + when, expected, seen, text, data };
}

function ofStep({ kind, text: step }: StepResult, failure: FailureDetails, when: string): FailureReason {
  if (failure.kind === 'process-exit') {
    const plain = describeFailure(failure, { expected: 'every server keeps running', when });
    return { ...plain, symptom: `a server process exits unexpectedly${when}` };
  }
  const { wait, expected = wait?.condition } = failure;
  const lead = 'the check failed: ';
  if (kind === 'Hook') {
    const plain = describeFailure(failure, { expected: 'the final audit passes', when, lead });
    return { ...plain, symptom: `${wait === undefined ? 'the final audit' : `the check “${expected}”`} fails${when}` };
  }
  const context =
    kind === 'Outcome'
      ? { expected: step, when, lead }
      : { expected: `the step “${step}” succeeds`, lead: 'it failed: ' };
  const plain = describeFailure(failure, context);
  const place = expected === undefined || expected === step ? '' : ` The step was “${step}”.`;
  return { ...plain, text: plain.text + place, symptom: `the step “${step}” fails${context.when ?? ''}` };
}

/**
 * Returns a clause ` when …` that says what led to the failure: the phase of the final audit, or the scenario's only
 * action. Empty if no single clause can say that.
 */
function whenOf(scenario: ScenarioResult): string {
  const failed = failedStep(scenario);
  const [first, ...others] = actionsBeforeFailure(scenario);
  // A step that arms a failpoint ("from now on …") does not describe a moment, so it cannot follow "when".
  const only = others.length === 0 && !first?.startsWith('from now on') ? first : undefined;
  const moment = (failed && failureDetailsOfStep(failed).phase) ?? only;
  return moment === undefined ? '' : ` when ${moment}`;
}

/**
 * Returns the actions to list below the reason for a failure, any of which may be its cause. Empty if the reason
 * already says when the failure occurred.
 */
export function stepsToFailure(scenario: ScenarioResult): string[] {
  return scenario.verdict === 'fail' && whenOf(scenario) === '' ? actionsBeforeFailure(scenario) : [];
}

function actionsBeforeFailure(scenario: ScenarioResult): string[] {
  const { steps } = scenario;
  const failed = failedStep(scenario);
  const before = failed === null ? steps : steps.slice(0, steps.indexOf(failed));
  const ran = before.filter((step) => step.kind === 'Action' && step.status !== 'SKIPPED' && !isPrecondition(step));
  return ran.map(({ text }) => text);
}

/** The first row of a violation, if it is short enough for a sentence. */
function exampleOf(violation: ScenarioResult['broken'][number]): string {
  const [row = '', ...others] = violation.examples;
  const example = readableJson(row);
  return example === '' || example.length > valueLengthMax ? '' : ` (${others.length > 0 ? 'first: ' : ''}${example})`;
}

/** Summarizes a violation, using the singular wording if it has only one row. */
function whatBroke(violation: ScenarioResult['broken'][number]): string {
  const { summary, singular } = violation;
  return singular ?? summary;
}
