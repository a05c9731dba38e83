import type { FailureDetails } from '../../base/failure.ts';
import { detailsOf, violationParts } from '../report/failure-details.ts';
import { capital, closed } from '../report/plain-failure.ts';
import { withoutData } from '../report/readable-json.ts';
import type { ScenarioResult } from '../report/types.ts';

/** Failures with the same `text` are one finding. */
export interface Cause {
  readonly text: string;
  /** A known issue of the release: it is counted, and needs no report. */
  readonly isKnown: boolean;
  /** The violated invariant, if it is one. */
  readonly check?: string;
}

/** Null for a scenario that did not fail. */
export function causeOf(scenario: ScenarioResult): Cause | null {
  const { verdict, deviation, broken } = scenario;
  if (deviation !== null) return { text: deviation, isKnown: true };
  if (verdict !== 'fail') return null;
  const [first] = broken;
  if (first !== undefined)
    return {
      text: `${first.check}: ${fingerprint(violationParts(first).summary)}`,
      isKnown: false,
      check: first.check,
    };
  const failure = detailsOf(scenario);
  const missing = failure.fields?.missing;
  return {
    text: [keyOf(failure), ...(missing === undefined ? [] : [missing])].map(fingerprint).join(' '),
    isKnown: false,
  };
}

/**
 * Campaign folders store these texts and compare them when a campaign continues, so their wording must not change. A reworded failure
 * message needs a row in `former-causes.ts`.
 */
function keyOf({ kind, wait, message }: FailureDetails): string {
  if (wait === undefined) return closed(capital(withoutData(message.split('\n')[0]!)[0]));
  if (kind === 'lapse') return `This was so for a while, and then no longer: ${wait.condition}.`;
  return `This did not happen within ${wait.deadlineMs / 1000} s: ${wait.condition}.`;
}

/**
 * The fingerprint of any message, also one of a server: its first sentence, with server names, times, addresses and numbers masked.
 * It looks for no particular words, and is only compared for equality.
 */
export function fingerprint(text: string): string {
  return text
    .replace(/(?<=[.!?])\s[^]*$/, '')
    .replaceAll(/\b(broker|controller|namesrv)(-[a-z])?-\d+\b/g, 'a $1')
    .replaceAll(/\b\w+ [\d:.]+Z( \w+ [\d:.]+Z)?/g, 'at …')
    .replaceAll(/\b\d+(\.\d+){3}(:\d+)?\b/g, '…')
    .replaceAll(/\d+(\.\d+)?/g, '…');
}
