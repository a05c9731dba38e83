// Checks a user's files before they are copied. The lab gives its copy of a cluster working names, addresses, ports and
// folders, so the results would be too good for files in which these are wrong.
import { SetupError } from '../../base/errors.ts';
import { readUserFiles, type UserClusterRequest } from '../../lab/user-cluster/read-cluster.ts';
import { isAssignedByLab } from '../../lab/user-cluster/scenario-copy.ts';
import type { Deployment } from '../../model/deployment/deployment.ts';
import { findingId } from '../../operate/doctor/accepted.ts';
import { diagnose, type Finding, findingLocations } from '../../operate/doctor/diagnose.ts';
import { locationText } from '../../operate/doctor/place-text.ts';

/**
 * The doctor's rules and cases about settings that the copy keeps, so that a run shows their effect. An error from any
 * other rule prevents a run.
 */
const keptInCopy = new Set(['D17', 'D18', 'D19', 'D22', 'D61', 'D76', 'D81', 'D86', 'D93/alone']);

/**
 * Returns the doctor's errors that leave the test results valid. Throws a `SetupError` that lists the errors which the
 * lab's copy would hide.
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
  // Select by the rule's own severity. An error that rests on an assumption is downgraded to a warning, but the user
  // must still learn of it.
  const isError = ({ rule, caseName }: Finding) => rule.cases[caseName]!.severity === 'error';
  return fixFirstLines(findings.filter((finding) => isError(finding) && finding.severity !== 'note'));
}

function isRepaired(finding: Finding, deployment: Deployment): boolean {
  // The copy misreads a line just as RocketMQ does, unless the lab assigns that key.
  if (finding.about.harm === 'misled') return isAtAssignedKey(finding, deployment);
  // Errors in access control do not affect what a failure does.
  if (finding.about.harm === 'open') return false;
  return !keptInCopy.has(finding.rule.id) && !keptInCopy.has(findingId(finding));
}

function isAtAssignedKey(finding: Finding, { files }: Deployment): boolean {
  const places = new Set(findingLocations(finding).map(locationText));
  return files.some((file) =>
    file.facts.pairs.some(({ key }) => isAssignedByLab(file, key) && places.has(locationText(file.place(key)))),
  );
}

/** One line for each root cause. */
function fixFirstLines(findings: readonly Finding[]): string[] {
  const causes = new Set(findings.map((finding) => finding.follows ?? finding));
  return Array.from(causes, (cause) => {
    const place = locationText(findingLocations(cause)[0]!);
    return `Fix first: ${place}: ${cause.rule.id}: ${cause.text}. ${cause.about.consequence} ${cause.about.remedy}`;
  });
}
