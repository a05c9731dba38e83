import type { FailureDetails, FailureFields } from '../../base/failure.ts';
import { isArtificial } from '../../lab/actions/faults/store-damage.ts';
import { isLoss, violationsIn } from '../../lab/judge/checks.ts';
import { decisiveViolation } from '../report/text/reason.ts';
import { detailsOf, violationParts } from '../report/failure-details.ts';
import { capitalized, withFullStop } from '../report/text/plain-failure.ts';
import { withoutData } from '../report/text/readable-json.ts';
import type { ScenarioResult } from '../report/types.ts';
import type { Action } from './action.ts';

/** What identifies a failure, without any wording that a later version may change. */
export interface CauseKey {
  readonly kind: FailureDetails['kind'];
  readonly check?: string;
  readonly id?: string;
  readonly fields?: FailureFields;
}

/** Failures with the same `key` are one finding. */
export interface FailureCause {
  /** The display text. A journal gives all failures of a finding the text of the first. */
  readonly text: string;
  /** Whether this is a known issue of the release, which is counted but needs no bug report. */
  readonly isKnown: boolean;
  /** It followed damage that no ordinary event causes. It is then counted like a known issue. */
  readonly isArtificial?: true;
  /** The violated check, if the failure is a violation. */
  readonly check?: string;
  /** Absent for known issues, and in folders of earlier versions. */
  readonly key?: CauseKey;
}

/** The cause of a schedule's failure, which is not held against the target once a store has had artificial damage. */
export function causeAfter(actions: readonly Action[], scenario: ScenarioResult): FailureCause | null {
  const cause = causeOf(scenario);
  const isExcluded = actions.some((action) => action.kind === 'damage' && isArtificial(action.damages));
  return cause !== null && isExcluded ? { text: cause.text, isKnown: true, isArtificial: true } : cause;
}

export function causeOf(scenario: ScenarioResult): FailureCause | null {
  const { verdict, deviation } = scenario;
  if (deviation !== null) return { text: deviation, isKnown: true };
  if (verdict !== 'fail') return null;
  const failure = detailsOf(scenario);
  const violation = decisiveViolation(scenario);
  if (violation !== undefined) {
    const { check } = violation;
    const { id } = violationsIn(failure).find((violation) => violation.check === check) ?? {};
    // Findings are compared by text, and the losses of one check differ only in their id.
    const text = `${check}: ${fingerprint(violationParts(violation).summary)}${id !== undefined && isLoss({ check }) ? ` (${id})` : ''}`;
    return { text, isKnown: false, check, key: { kind: 'violation', check, ...(id === undefined ? {} : { id }) } };
  }
  const { kind, id, fields: { missing, ...fields } = {} } = failure;
  const text = [labelOf(failure), ...(missing === undefined ? [] : [missing])].map(fingerprint).join(' ');
  // A wait or assertion without an id can be told from others only by its text.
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
  if (wait === undefined) return withFullStop(capitalized(withoutData(message.split('\n')[0]!)[0]));
  if (kind === 'lapse') return `This was so for a while, and then no longer: ${wait.condition}.`;
  return `This did not happen within ${wait.deadlineMs / 1000} s: ${wait.condition}.`;
}

/**
 * The fingerprint of any message, also one of a server: its first sentence, with server names, times, addresses and
 * numbers masked. It looks for no particular words, and is only compared for equality.
 */
export function fingerprint(text: string): string {
  return text
    .replace(/(?<=[.!?])\s[^]*$/, '')
    .replaceAll(/\b(broker|controller|namesrv)(-[a-z])?-\d+\b/g, 'a $1')
    .replaceAll(/\b\w+ [\d:.]+Z( \w+ [\d:.]+Z)?/g, 'at …')
    .replaceAll(/\b\d+(\.\d+){3}(:\d+)?\b/g, '…')
    .replaceAll(/\d+(\.\d+)?/g, '…');
}
