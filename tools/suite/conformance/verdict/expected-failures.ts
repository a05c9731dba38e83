// Writes a run's file of expected failures, and finds the lines of the user's file that are out of date.
import { auditNotes } from '../../../lab/audit/notes.ts';
import type { CodeChanges } from '../../../lab/cluster/prepare-rules.ts';
import { ruledOutIssues } from '../../../lab/targets/build-issues.ts';
import { inheritedRelease } from '../../../lab/targets/target.ts';
import type { Targets } from '../../../lab/targets/targets.ts';
import { currentEdition } from '../../../model/known-issues/editions.ts';
import { editionLine, isNewerThan } from '../../../model/known-issues/known-failing.ts';
import {
  issuesDespite,
  type KnownIssue,
  knownIssues,
  releaseMayHaveIssue,
} from '../../../model/known-issues/known-issue.ts';
import { simulatedIssues, simulatedIssuesOf } from '../../../model/known-issues/simulated-issues.ts';
import type { RunReport } from '../../report/types.ts';
import { namesScenario } from '../../../lab/judge/credit/credit.ts';

export const knownFailingFile = 'known-failing.txt';

type Results = Pick<RunReport, 'scenarios' | 'buildIssues' | 'knownFailing'>;

/**
 * The ids of the issues that any server of a run is taken to have. Undefined if none derives from an Apache release.
 */
export function buildIssuesOf({ all }: Targets, changes: CodeChanges): string[] | undefined {
  const releases = all.flatMap((target) => inheritedRelease(target) ?? []);
  if (releases.length === 0) return undefined;
  const ruledOut = ruledOutIssues(all, changes);
  const known = issuesDespite(changes.fixes ?? [], ruledOut).filter((issue) =>
    releases.some((release) => releaseMayHaveIssue(release, issue)),
  );
  const simulated = releases
    .flatMap((release) => simulatedIssuesOf(release, ruledOut))
    .filter(({ unconfirmed }) => unconfirmed);
  return [...new Set([...known, ...simulated].map(({ id }) => id))];
}

/** Also lists the issues that depend on timing or on an ending, so that the file holds for other seeds. */
export function knownFailingText(report: Results): string {
  const { scenarios, buildIssues = [] } = report;
  const shown = shownIn(report);
  const gone = goneIn(report);
  const canShow = ({ audit, shows = [] }: KnownIssue) =>
    audit !== undefined ||
    shows.some(
      (symptom) => symptom.scenarios === undefined || scenarios.some((scenario) => namesScenario(symptom, scenario)),
    );
  const possible = knownIssues()
    .filter((issue) => buildIssues.includes(issue.id) && canShow(issue))
    .map(({ id }) => id)
    .filter((id) => !shown.has(id) && !gone.has(id));
  const simulated = simulatedIssues()
    .map(({ id }) => id)
    .filter((id) => buildIssues.includes(id) && !shown.has(id) && !gone.has(id) && !possible.includes(id));
  const section = (title: string, ids: readonly string[]) => (ids.length === 0 ? [] : ['', title, ...ids.toSorted()]);
  return [
    '# The known issues that this build still has, for --known-failing. Remove a line when you fix its issue.',
    editionLine(currentEdition()),
    ...section('# Seen in the run', [...shown]),
    ...section('# Not seen, but possible in its scenarios', possible),
    ...section('# Possible in a simulation', simulated),
    '',
  ].join('\n');
}

/** One sentence for each line that the user should remove or add. */
export function outdatedLines(report: Results): string[] {
  if (report.knownFailing === undefined) return [];
  const { file, lines } = report.knownFailing;
  const gone = goneIn(report);
  const newer = [...shownIn(report)].filter((id) => !(id in lines) && isNewerThan(report.knownFailing!, id));
  const removable = Object.entries(lines).flatMap(([id, line]) => {
    if (gone.has(id))
      return `${file}:${line}: ${id} no longer shows. Remove this line, so that its return fails the run.`;
    return report.buildIssues?.includes(id)
      ? []
      : `${file}:${line}: ${id} does not apply to this build. Remove this line.`;
  });
  return [
    ...removable,
    ...newer.map(
      (id) =>
        `${file} is older than the known issue ${id}, which this run showed. Renew it from the run's ${knownFailingFile}.`,
    ),
  ];
}

function shownIn({ scenarios }: Results): Set<string> {
  const notes = scenarios
    .flatMap(({ observations }) => observations)
    .filter(({ what }) => what === auditNotes.knownIssue);
  return new Set([
    ...scenarios.flatMap((scenario) => scenario.knownIssues ?? []),
    ...notes.map(({ value }) => String(value)),
  ]);
}

/** The issues that showed nowhere, although they always fail one of the scenarios that passed. */
function goneIn(report: Results): Set<string> {
  return new Set(report.scenarios.flatMap(({ absentIssues = [] }) => absentIssues)).difference(shownIn(report));
}
