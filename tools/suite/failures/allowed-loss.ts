import { countWithNoun } from '../../base/text/units.ts';
import { auditStep, failedSteps, failureFieldsOf, markStepFailed } from '../report/decide.ts';
import { allowedLossId, lossOf } from '../report/loss.ts';
import type { ScenarioResult } from '../report/types.ts';

/**
 * Fails a scenario in which the user's cluster or program has lost messages. That their settings allow the loss is its
 * cause, and no excuse.
 * @param stranded how many acknowledged messages only a lost machine has
 */
export function withAllowedLossFailed(result: ScenarioResult, stranded: number): ScenarioResult {
  const allowed = result.messages?.allowed ?? 0;
  const count = allowed || stranded;
  if (count === 0) return result;
  const check = 'no-acknowledged-loss';
  const messages = countWithNoun(count, 'acknowledged message is', 'acknowledged messages are');
  const text = `${messages} ${allowed > 0 ? 'lost, as your settings allow' : 'only on the lost machine'}`;
  const violations = [{ check, id: allowedLossId, count }];
  const audit = auditStep(result.startedMs + result.durationMs);
  const step = markStepFailed(audit, { kind: 'violation', message: text, violations }, 'fail');
  const steps = [...result.steps, step];
  const failed: ScenarioResult = {
    ...result,
    steps,
    broken: [...result.broken, { check, text, summary: text, examples: [] }],
    verdict: 'fail',
    deviation: null,
    ...failureFieldsOf(result.verdict === 'fail' ? failedSteps(steps)[0]! : step),
  };
  return { ...failed, loss: lossOf(failed) };
}
