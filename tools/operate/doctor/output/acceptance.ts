import { oneLine } from '../../../base/text/one-line.ts';
import { type Acceptance, type AcceptedFinding, findingId } from '../accepted.ts';
import { type Finding, placesOf } from '../diagnose.ts';
import { placeText } from '../place-text.ts';
import { abridged } from './not-checked.ts';

export function acceptedText({ finding, reason }: AcceptedFinding): string {
  const places = abridged(placesOf(finding).map(placeText), 3);
  return oneLine(`Accepted: ${finding.severity} ${findingId(finding)} at ${places}: ${finding.text} (${reason})`);
}

export function unusedText({ finding, file }: Acceptance, list: string): string {
  return oneLine(
    `${list}: ${finding}${file === undefined ? '' : ` in ${file}`} matches no finding. Correct or remove the entry.`,
  );
}

/**
 * The entries that would accept the warnings. Their reasons are empty, so they are refused until someone writes them.
 */
export function acceptanceOffer(findings: readonly Finding[]): string[] {
  const ids = new Set(
    findings.filter(({ severity, about }) => severity === 'warning' && !about.hidesFile).map(findingId),
  );
  if (ids.size === 0) return [];
  return [
    'To accept a warning, copy its entry into a YAML file, write the reason, and pass the file with --accept:',
    ...[...ids].map((id) => `- { finding: ${id}, reason: "" }`),
  ];
}
