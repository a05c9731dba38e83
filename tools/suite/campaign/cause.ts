import type { FailureDetails, FailureFields } from '../../base/failure.ts';
import { isUnrealisticDamage } from '../../lab/actions/faults/store-damage.ts';
import { isLoss, violationsInFailure } from '../../lab/judge/checks.ts';
import { decisiveViolation } from '../report/text/reason.ts';
import { failureDetailsOfResult } from '../report/failure-details.ts';
import { capitalized, withFullStop } from '../report/text/plain-failure.ts';
import { splitMessageAndJson } from '../report/text/readable-json.ts';
import type { ScenarioResult } from '../report/types.ts';
import type { Action } from './action.ts';

/** The fields that identify a failure. They contain no wording that a later version of Switchlab may change. */
export interface CauseKey {
  readonly kind: FailureDetails['kind'];
  readonly check?: string;
  readonly id?: string;
  readonly fields?: FailureFields;
}

/** The cause of a failed run. Failures with the same `key` are grouped into one finding. */
export interface FailureCause {
  /** The display text. Within a journal, all failures of one finding get the text of its first failure. */
  readonly text: string;
  /** Whether this is a known issue of the release, which is counted but needs no bug report. */
  readonly isKnown: boolean;
  /**
   * True if the failure followed store damage that no ordinary event causes. Such a failure is counted like a known
   * issue.
   */
  readonly isArtificial?: true;
  /** The violated check, if the failure is a violation. */
  readonly check?: string;
  /** The identity of the failure. Without one, as for a known issue, `text` identifies it. */
  readonly key?: CauseKey;
}

/**
 * Returns the cause of a schedule's failure. If the schedule damaged a store artificially, the cause is marked so that
 * it does not count against the target.
 */
export function scheduleFailureCause(actions: readonly Action[], scenario: ScenarioResult): FailureCause | null {
  const cause = scenarioFailureCause(scenario);
  const isExcluded = actions.some((action) => action.kind === 'damage' && isUnrealisticDamage(action.damages));
  return cause !== null && isExcluded ? { text: cause.text, isKnown: true, isArtificial: true } : cause;
}

export function scenarioFailureCause(scenario: ScenarioResult): FailureCause | null {
  const { verdict, deviation } = scenario;
  if (deviation !== null) return { text: deviation, isKnown: true };
  if (verdict !== 'fail') return null;
  const failure = failureDetailsOfResult(scenario);
  const violation = decisiveViolation(scenario);
  if (violation !== undefined) {
    const { check } = violation;
    const { id } = violationsInFailure(failure).find((violation) => violation.check === check) ?? {};
    // Append the id for a loss, because findings are compared by text, and different losses found by one check differ
    // only in their id.
    const text = `${check}: ${fingerprint(violation.summary)}${id !== undefined && isLoss({ check }) ? ` (${id})` : ''}`;
    return { text, isKnown: false, check, key: { kind: 'violation', check, ...(id === undefined ? {} : { id }) } };
  }
  const { kind, id, fields: { missing, ...fields } = {} } = failure;
  const text = [labelOf(failure), ...(missing === undefined ? [] : [missing])].map(fingerprint).join(' ');
  // A wait or assertion without an id can be distinguished from others only by its text, so the text becomes part of
  // the key.
  const masked = Object.entries(id === undefined ? { text } : fields).map(([name, value]) => [
    name,
    fingerprint(value),
  ]);
  return {
    text,
    isKnown: false,
    key: { kind, ...(id === undefined ? {} : { id }), fields: Object.fromEntries(masked) as FailureFields },
  };
}

function labelOf({ kind, wait, message }: FailureDetails): string {
  if (wait === undefined) return withFullStop(capitalized(splitMessageAndJson(message.split('\n')[0]!)[0]));
  if (kind === 'lapse') return `This was so for a while, and then no longer: ${wait.condition}.`;
  return `This did not happen within ${wait.deadlineMs / 1000} s: ${wait.condition}.`;
}

/**
 * Returns the fingerprint of any error message, including a server's: its first sentence, with server names, times,
 * addresses and numbers masked. The masking depends on no particular wording, and fingerprints are only compared for
 * equality.
 */
export function fingerprint(text: string): string {
  return text
    .replace(/(?<=[.!?])\s[^]*$/, '')
    .replaceAll(/\b(broker|controller|namesrv)(-[a-z])?-\d+\b/g, 'a $1')
    .replaceAll(/\b\w+ [\d:.]+Z( \w+ [\d:.]+Z)?/g, 'at …')
    .replaceAll(/\b\d+(\.\d+){3}(:\d+)?\b/g, '…')
    .replaceAll(/\d+(\.\d+)?/g, '…');
}
