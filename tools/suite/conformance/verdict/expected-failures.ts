// Writes a run's file of expected failures, and finds the lines of the user's file that are out of date.
import type { TargetCodeChanges } from '../../../lab/cluster/prepare-rules.ts';
import { ruledOutIssues } from '../../../lab/targets/build-issues.ts';
import { inheritedRelease } from '../../../lab/targets/target.ts';
import type { Targets } from '../../../lab/targets/targets.ts';
import { currentCatalogueEdition } from '../../../model/known-issues/editions.ts';
import {
  catalogueEditionComment,
  isIssueNewerThanList,
  isReleaseList,
  knownFailingFile,
} from '../../../model/known-issues/known-failing.ts';
import {
  issuesRemainingAfterFixes,
  type KnownIssue,
  knownIssues,
  releaseMayHaveIssue,
} from '../../../model/known-issues/known-issue.ts';
import { simulatedIssues, simulatedIssuesOf } from '../../../model/known-issues/simulated-issues.ts';
import type { RunReport } from '../../report/types.ts';
import { isScenarioInSymptom } from '../../../lab/judge/credit/credit.ts';
import { auditNotes } from '../../../lab/run/notes.ts';

type Results = Pick<RunReport, 'scenarios' | 'buildIssues' | 'knownFailing'>;

/**
 * Returns the ids of the known issues that any server of a run is assumed to have. Returns undefined if no server is
 * derived from an Apache release.
 */
export function buildIssuesOf({ all }: Targets, changes: TargetCodeChanges): string[] | undefined {
  const releases = all.flatMap((target) => inheritedRelease(target) ?? []);
  if (releases.length === 0) return undefined;
  const ruledOut = ruledOutIssues(all, changes);
  return issuesOfReleases(releases, changes.fixes ?? [], ruledOut);
}

function issuesOfReleases(
  releases: readonly string[],
  fixes: readonly string[],
  ruledOut: readonly string[],
): string[] {
  const known = issuesRemainingAfterFixes(fixes, ruledOut).filter((issue) =>
    releases.some((release) => releaseMayHaveIssue(release, issue)),
  );
  const simulated = releases
    .flatMap((release) => simulatedIssuesOf(release, ruledOut))
    .filter(({ unconfirmed }) => unconfirmed);
  return [...new Set([...known, ...simulated].map(({ id }) => id))];
}

/**
 * Returns the contents of `known-failing.txt`. Besides the issues that the run showed, it lists those that depend on
 * timing or on the final restarts, so that the file is also valid for other seeds.
 */
export function knownFailingText(report: Results): string {
  const { scenarios, buildIssues = [] } = report;
  const shown = shownIn(report);
  const gone = goneIn(report);
  const canShow = ({ audit, shows = [] }: KnownIssue) =>
    audit !== undefined ||
    shows.some(
      (symptom) =>
        symptom.in !== 'search' &&
        (symptom.scenarios === undefined || scenarios.some((scenario) => isScenarioInSymptom(symptom, scenario))),
    );
  const possible = knownIssues()
    .filter((issue) => buildIssues.includes(issue.id) && canShow(issue))
    .map(({ id }) => id)
    .filter((id) => !shown.has(id) && !gone.has(id));
  const simulated = simulatedIssues()
    .map(({ id }) => id)
    .filter((id) => buildIssues.includes(id) && !shown.has(id) && !gone.has(id) && !possible.includes(id));
  return [
    '# The known issues that this build still has, for --known-failing. Remove a line when you fix its issue.',
    catalogueEditionComment(currentCatalogueEdition()),
    ...section('# Seen in the run', [...shown]),
    ...section('# Not seen, but possible in its scenarios', possible),
    ...section('# Possible in a simulation', simulated),
    '',
  ].join('\n');
}

/** Returns the list that is shipped for a release: its known issues, and those of the old release beside it. */
export function releaseListText(release: string, old: string): string {
  const ofRelease = issuesOfReleases([release], [], []);
  const ofOld = issuesOfReleases([old], [], []).filter((id) => !ofRelease.includes(id));
  return [
    `# The known issues of Apache RocketMQ ${release}, for --known-failing. Some of them lose acknowledged messages.`,
    catalogueEditionComment(currentCatalogueEdition()),
    ...section(`# In ${release}`, ofRelease),
    ...section(`# Only in ${old}, which scenarios with old servers start`, ofOld),
    '',
  ].join('\n');
}

function section(title: string, ids: readonly string[]): string[] {
  return ids.length === 0 ? [] : ['', title, ...ids.toSorted()];
}

/** Returns one sentence for each line that the user should remove from their `--known-failing` file, or add to it. */
export function knownFailingUpdateAdvice(report: Results): string[] {
  if (report.knownFailing === undefined) return [];
  const { file, lines } = report.knownFailing;
  const gone = goneIn(report);
  const newer = [...shownIn(report)].filter((id) => !(id in lines) && isIssueNewerThanList(report.knownFailing!, id));
  // A shipped list is not the user's to edit.
  const removable = Object.entries(isReleaseList(file) ? {} : lines).flatMap(([id, line]) => {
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

/**
 * Returns the issues that appear to be fixed: they occurred nowhere in the run, although a scenario that they always
 * make fail has passed.
 */
function goneIn(report: Results): Set<string> {
  return new Set(report.scenarios.flatMap(({ absentIssues = [] }) => absentIssues)).difference(shownIn(report));
}
