import { failedSteps, isPrecondition } from '../decide.ts';
import { type Check, isSafetyViolation, violationsIn } from '../../../lab/judge/checks.ts';
import { checkDescriptions } from './check-descriptions.ts';
import type { FailureDetails } from '../../../base/failure.ts';
import { detailsOf, detailsOfStep, violationParts } from '../failure-details.ts';
import { oldDeviation } from '../old-formats.ts';
import { capitalized, withFullStop, type PlainFailure, plainFailure } from './plain-failure.ts';
import { readableJson, valueLengthMax } from './readable-json.ts';
import { readRequirements } from '../scenarios/requirements.ts';
import type { ScenarioResult, StepResult } from '../types.ts';

export interface FailureReason extends PlainFailure {
  /**
   * A general description of the failure, such as `acknowledged messages are lost when the master is killed`. Null if
   * nothing is wrong.
   */
  readonly symptom: string | null;
}

/** Null for a scenario that passed. */
export function reasonFor(scenario: ScenarioResult): FailureReason | null {
  const { verdict, deviation, failure } = scenario;
  if (verdict === 'pass') return null;
  if (deviation !== null) {
    const text = knownIssue(deviation);
    return { symptom: null, expected: null, seen: text, text, data: failure };
  }
  const decisive = decisiveViolation(scenario);
  if (decisive !== undefined) return ofViolation(scenario, decisive);
  const failed = failedStep(scenario);
  if (verdict !== 'fail' || failed === null) return { symptom: null, ...plainFailure(detailsOf(scenario)) };
  return ofStep(failed, detailsOf(scenario), whenOf(scenario));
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
  const violations = failureDetails === undefined ? [] : violationsIn(failureDetails);
  const { check } = violations.find(isSafetyViolation) ?? violations[0] ?? {};
  const same = broken.filter((entry) => entry.check === check);
  if (check !== undefined)
    return same.find(({ text }) => failureDetails!.message.includes(text)) ?? same[0] ?? broken[0];
  return failedSteps(steps).length > 1 && failureDetails !== undefined ? undefined : broken[0];
}

function ofViolation(scenario: ScenarioResult, first: ScenarioResult['broken'][number]): FailureReason {
  const { verdict, broken } = scenario;
  const seen = whatBroke(first);
  const data = broken.map(({ text }) => text).join('\n');
  if (verdict !== 'fail') return { symptom: null, expected: null, seen, text: withFullStop(capitalized(seen)), data };
  const [expected, symptom] = checkDescriptions[first.check as Check] ?? [`the check “${first.check}” passes`, seen];
  const when = whenOf(scenario);
  const text = `${withFullStop(capitalized(seen + exampleOf(first)))} Expected that ${expected}${when}.`;
  return { symptom: symptom + when, expected, seen, text, data };
}

function ofStep({ kind, text: step }: StepResult, failure: FailureDetails, when: string): FailureReason {
  if (failure.kind === 'process-exit') {
    const plain = plainFailure(failure, { expected: 'every server keeps running', when });
    return { ...plain, symptom: `a server process exits unexpectedly${when}` };
  }
  const { wait, expected = wait?.condition } = failure;
  const lead = 'the check failed: ';
  if (kind === 'Hook') {
    const plain = plainFailure(failure, { expected: 'the final audit passes', when, lead });
    return { ...plain, symptom: `${wait === undefined ? 'the final audit' : `the check “${expected}”`} fails${when}` };
  }
  const context =
    kind === 'Outcome'
      ? { expected: step, when, lead }
      : { expected: `the step “${step}” succeeds`, lead: 'it failed: ' };
  const plain = plainFailure(failure, context);
  const place = expected === undefined || expected === step ? '' : ` The step was “${step}”.`;
  return { ...plain, text: plain.text + place, symptom: `the step “${step}” fails${context.when ?? ''}` };
}

/** The clause ` when …`, if one clause says what led to the failure: the phase of the audit, or the only action. */
function whenOf(scenario: ScenarioResult): string {
  const failed = failedStep(scenario);
  const [first, ...others] = actionsBeforeFailure(scenario);
  // A step that arms a failpoint names no moment.
  const only = others.length === 0 && !first?.startsWith('from now on') ? first : undefined;
  const moment = (failed && detailsOfStep(failed).phase) ?? only;
  return moment === undefined ? '' : ` when ${moment}`;
}

/**
 * The actions to list below the reason of a failure. Any of them may be its cause. Empty if the reason names the
 * moment.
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
  const [row = '', ...others] = violationParts(violation).examples;
  const example = readableJson(row);
  return example === '' || example.length > valueLengthMax ? '' : ` (${others.length > 0 ? 'first: ' : ''}${example})`;
}

/** Summarizes a violation, using the singular wording if it has only one row. */
function whatBroke(violation: ScenarioResult['broken'][number]): string {
  const { summary, singular } = violationParts(violation);
  return singular ?? summary;
}

function knownIssue(deviation: string): string {
  const old = oldDeviation(deviation);
  if (old === null) return deviation;
  const all = readRequirements().flatMap(({ requirements }) => requirements);
  const text = all.find(({ id }) => id === old.requirement)?.text;
  return text === undefined ? deviation : `Not true in ${old.releases}: ${withFullStop(text)}`;
}
