import { countWithNoun } from '../../../base/text/units.ts';
import { type ViolationResult, violationOutcomes } from '../../report/statements/violation-results.ts';

const labels: Readonly<Record<ViolationResult['outcome'], string>> = {
  detected: 'detected',
  misattributed: 'FAILED UNDER ANOTHER STATEMENT',
  inconclusive: 'inconclusive',
  missed: 'MISSED',
  unobservable: 'unobservable',
};

export function violationLine({ outcome, name, statement, reason }: ViolationResult): string {
  const title = name.startsWith(statement) ? name : `${name} (${statement})`;
  return `${labels[outcome]}  ${title}\n  ${reason ?? 'Every scenario of the statement passed.'}`;
}

/**
 * Returns the summary sentence, for example
 * `Detected 7 of 9 observable violations of the guide; 2 missed, 3 unobservable.`
 */
export function violationScore(results: readonly Pick<ViolationResult, 'outcome'>[]): string {
  const count = (wanted: string) => results.filter(({ outcome }) => outcome === wanted).length;
  const observable = countWithNoun(results.length - count('unobservable'), 'observable violation');
  const others = violationOutcomes
    .filter((outcome) => outcome !== 'detected' && count(outcome) > 0)
    .map((outcome) => `${count(outcome)} ${outcome}`);
  return `Detected ${count('detected')} of ${observable} of the guide${others.length > 0 ? `; ${others.join(', ')}` : ''}.`;
}
