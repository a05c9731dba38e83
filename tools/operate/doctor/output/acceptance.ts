import { toPrintableLine } from '../../../base/text/one-line.ts';
import { type AcceptanceEntry, type AcceptedFinding, findingId } from '../accepted.ts';
import { type Finding, findingLocations } from '../diagnose.ts';
import { locationText } from '../place-text.ts';
import { abridgedList } from './not-checked.ts';

export function acceptedFindingText({ finding, reason }: AcceptedFinding): string {
  const places = abridgedList(findingLocations(finding).map(locationText), 3);
  return toPrintableLine(
    `Accepted: ${finding.severity} ${findingId(finding)} at ${places}: ${finding.text} (${reason})`,
  );
}

export function unusedAcceptanceText({ finding, file }: AcceptanceEntry, list: string): string {
  return toPrintableLine(
    `${list}: ${finding}${file === undefined ? '' : ` in ${file}`} matches no finding. Correct or remove the entry.`,
  );
}

/**
 * Returns output lines with sample `--accept` entries for the warnings. The entries have empty reasons, so they are
 * rejected until the user fills those in.
 */
export function acceptanceSuggestionLines(findings: readonly Finding[]): string[] {
  const ids = new Set(
    findings.filter(({ severity, about }) => severity === 'warning' && !about.hidesFile).map(findingId),
  );
  if (ids.size === 0) return [];
  return [
    'To accept a warning, copy its entry into a YAML file, write the reason, and pass the file with --accept:',
    ...[...ids].map((id) => `- { finding: ${id}, reason: "" }`),
  ];
}
