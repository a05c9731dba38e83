// The lab gives its copy of a cluster working names, addresses, ports and folders. Results would therefore be too good
// for files in which these are wrong.
import { SetupError } from '../../base/errors.ts';
import { readUserFiles, type UserClusterRequest } from '../../lab/user-cluster/read-cluster.ts';
import { isAssigned } from '../../lab/user-cluster/scenario-copy.ts';
import type { Deployment } from '../../model/deployment/deployment.ts';
import { findingId } from '../../operate/doctor/accepted.ts';
import { diagnose, type Finding, placesOf } from '../../operate/doctor/diagnose.ts';
import { placeText } from '../../operate/doctor/place-text.ts';

/** The rules and cases about what the copy keeps, so that a run shows the effect. Any other error prevents a run. */
const keptInCopy = new Set(['D17', 'D18', 'D19', 'D22', 'D61', 'D76', 'D81', 'D86', 'D93/alone']);

/**
 * Returns the doctor's errors that leave the results valid. Throws `SetupError` with those that the copy would repair.
 */
export function examineBeforeCopy(request: UserClusterRequest): string[] {
  const { deployment, clusters } = readUserFiles(request);
  const findings = diagnose(...clusters);
  const repaired = findings.filter((finding) => finding.severity === 'error' && isRepaired(finding, deployment));
  if (repaired.length > 0)
    throw new SetupError(
      [
        `${request.path} has errors that the lab's copy would hide, so no test was run. The doctor explains them.`,
        ...fixFirstLines(repaired),
      ].join('\n'),
    );
  // An error that rests on an assumption is only a warning, but the user must still learn of it.
  const isError = ({ rule, caseName }: Finding) => rule.cases[caseName]!.severity === 'error';
  return fixFirstLines(findings.filter((finding) => isError(finding) && finding.severity !== 'note'));
}

function isRepaired(finding: Finding, deployment: Deployment): boolean {
  // The copy misreads a line just as RocketMQ does, unless the lab assigns that key.
  if (finding.about.harm === 'misled') return isAtAssignedKey(finding, deployment);
  // Who may connect has no bearing on what a failure does.
  if (finding.about.harm === 'open') return false;
  return !keptInCopy.has(finding.rule.id) && !keptInCopy.has(findingId(finding));
}

function isAtAssignedKey(finding: Finding, { files }: Deployment): boolean {
  const places = new Set(placesOf(finding).map(placeText));
  return files.some((file) =>
    file.facts.pairs.some(({ key }) => isAssigned(file, key) && places.has(placeText(file.place(key)))),
  );
}

/** One line for each root cause. */
function fixFirstLines(findings: readonly Finding[]): string[] {
  const causes = new Set(findings.map((finding) => finding.follows ?? finding));
  return Array.from(causes, (cause) => {
    const place = placeText(placesOf(cause)[0]!);
    return `Fix first: ${place}: ${cause.rule.id}: ${cause.text}. ${cause.about.consequence} ${cause.about.remedy}`;
  });
}
