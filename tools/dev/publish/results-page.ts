import path from 'node:path';
import { projectRoot } from '../../base/paths/project-root.ts';
import { markdownTable } from '../../base/text/table.ts';
import { buildName, isStock, patchedBuild } from '../../model/known-issues/builds.ts';
import { evidenceOf } from '../../model/known-issues/evidence.ts';
import { patchBaseRelease } from '../../model/known-issues/fix-proofs.ts';
import { type KnownIssue, knownIssues, releaseMayHaveIssue } from '../../model/known-issues/known-issue.ts';
import { isResultOfRelease, type RecordedResult, type RecordedRun } from '../../model/known-issues/recorded-results.ts';
import type { RecordedSearch } from '../../model/known-issues/searches.ts';
import type { RecordedSimulation } from '../../model/known-issues/simulations.ts';
import { issueLink } from './known-issues-page.ts';
import { amendmentsTable } from './amendments.ts';
import { countObservedLossCauses, unpatchedLossCauses } from '../../model/known-issues/remaining-causes.ts';
import { searchesSection } from './searches-section.ts';
import { simulationsSection } from './simulations-section.ts';
import { recordsByShownBuild } from './shown-builds.ts';
import {
  hasFailed,
  isDecided,
  hasUnexplainedMissingMessages,
  type PublishedBuild,
  publishedBuild,
  resultSeverityRank,
  type ScenarioHashes,
} from '../../suite/published/standing.ts';
import { stockComparison } from './stock-comparison.ts';
import { selectsScenario } from '../../model/known-issues/signature.ts';

export const resultsPageFile = path.join(projectRoot, 'docs/reference/apache-results.md');

interface Cause {
  readonly issue: KnownIssue;
  /** For each build, the current failed results that are attributed to the issue, one per scenario. */
  readonly failures: readonly (readonly RecordedResult[])[];
  /** For each build, the outdated failed results that are attributed to the issue. */
  readonly earlier: readonly (readonly RecordedResult[])[];
}

export function resultsPage(
  hashes: ScenarioHashes,
  recorded: readonly RecordedRun[],
  searches: readonly RecordedSearch[],
  simulations: readonly RecordedSimulation[] = [],
): string {
  const ofSuite = recorded.filter(({ purpose }) => purpose === 'suite');
  const published = recordsByShownBuild(ofSuite).map((runs) => publishedBuild(hashes, runs));
  const stock = published.find(({ release, runs }) => release === patchBaseRelease && isStock(runs[0]!));
  const patched = published.filter(({ runs }) => !isStock(runs[0]!));
  const untested =
    patched.length > 0 ? '' : `\n\n**The present series, ${buildName(patchedBuild())}, has no published run.**`;
  const comparison = stock ? patched.map((build) => `${stockComparison(stock, build)}\n\n`).join('') : '';
  const observed = countObservedLossCauses();
  const causes = knownIssues()
    .map((issue) => causeOf(issue, published))
    .filter((cause) => [...cause.failures, ...cause.earlier].flat().length > 0)
    .sort((a, b) => b.failures[0]!.length - a.failures[0]!.length);
  const releases = published.map(({ runs }) => buildName(runs[0]!));
  const losing = causes.filter(losesData);
  const others = causes.filter((cause) => !losesData(cause));
  const rowOf = (cause: Cause) => [linkTo(cause.issue), ...countsOf(cause, published), `\`${scenarioOf(cause)}\``];
  const table = (some: readonly Cause[]) =>
    markdownTable(['Cause', ...releases, 'Scenario'], some.map(rowOf)).join('\n');
  const { seen = [], read = [] } = Object.groupBy(unpatchedLossCauses(), (cause) =>
    evidenceOf(cause).level === 'read' ? 'read' : 'seen',
  );
  return `# Results of Apache RocketMQ releases

*Generated from the records in \`matrix\`.*

These tables count the [scenarios](../conformance.md) that failed on real processes. [Measurements](../measurements.md#the-suite) has the totals, and
[runs](runs.md) the hardware.${untested}

Every build is counted by one rule. A result is current if the scenario's steps, files and profile have not changed since, and a scenario counts with
its worst current result: a later pass hides neither a loss nor missing messages that may only have been late. A patched build is named by the digest of
its patches. Withdrawn series are not shown: their records, which include losses, are in \`matrix/results\` and \`matrix/*.ndjson\`.

**A zero does not mean that a build is safe.** The [restarts at the end of a scenario](scenarios.md#what-is-always-checked) avoid the triggers of known losses, and losses
that [a scenario's settings allow](../results.md#lost-messages) are not counted.

To reproduce a cause, run its scenario. Some causes depend on timing, and need several attempts:

\`\`\`sh
npm run conformance -- <scenario> --target apache:<release>
\`\`\`

## Causes of data loss

These can lose messages or the progress of consumers. [Known issues](known-issues.md) describes every cause, with its workaround and upstream report.
The columns of the builds count failed scenarios, with or without a loss, and a
scenario can have several causes. "Noted" means that only an audit shows the cause, "earlier" that only outdated results do, and "not run" that the named scenario has no current, conclusive result. "Not seen" refers to the published runs of the suite only.

${table(losing)}
${unexplainedOf(published)}
## Other causes

These are not counted as losses, but some are as serious: they can damage a replica, or stop a group until an operator intervenes.

${table(others)}

## Searches

${searchesSection(searches)}

${simulationsSection(simulations)}

## What the patches leave

${comparison}Of the ${observed.stock} causes of data loss in controller mode that affect ${patchBaseRelease} and were seen on a server, ${observed.patched} have no [patch](../patches.md):
${seen.map(linkTo).join(', ') || 'none'}.

These have no patch either, but were only read in the source or in a report:
${read.map(linkTo).join(', ') || 'none'}.

The patches also have [limits](patch-series.md).

## Retractions and corrections

No record is deleted or edited. A later record retracts or corrects it, and the pages count it accordingly.

${amendmentsTable().join('\n')}
`;
}

function causeOf(issue: KnownIssue, published: readonly PublishedBuild[]): Cause {
  const showsOn = (release: string) => (result: RecordedResult) =>
    isResultOfRelease(release, result) && hasFailed(result) && result.issues?.includes(issue.id);
  return {
    issue,
    failures: published.map(({ release, standings }) =>
      [...standings.values()].flatMap(({ results }) => results.find(showsOn(release)) ?? []),
    ),
    earlier: published.map(({ release, earlier }) => earlier.filter(showsOn(release))),
  };
}

const linkTo = ({ id }: KnownIssue) => issueLink(id);

const losesData = ({ issue }: Cause) => issue.harm === 'lost';

function countsOf(cause: Cause, published: readonly PublishedBuild[]): string[] {
  const { issue, failures, earlier } = cause;
  return published.map(({ release, runs, standings }, index) => {
    const { length } = failures[index]!;
    if (length > 0) return String(length);
    const current = [...standings.values()].flatMap(({ results }) => results);
    if (current.some((result) => isResultOfRelease(release, result) && result.noted?.includes(issue.id)))
      return 'noted';
    if (earlier[index]!.length > 0) return 'earlier';
    if (!releaseMayHaveIssue(release, issue)) return 'unaffected';
    if (!standings.get(scenarioOf(cause))?.results.some(isDecided)) return 'not run';
    return runs.some(({ patches }) => patches?.includes(issue.id)) ? 'patched' : 'not seen';
  });
}

/**
 * The scenario to cite for an issue: its proof scenario if that failed, and otherwise the one with the worst result.
 */
function scenarioOf({ issue: { proof }, failures, earlier }: Cause): string {
  const all = [failures, earlier].flatMap((some) =>
    some.flat().sort((a, b) => resultSeverityRank(a) - resultSeverityRank(b)),
  );
  const proofResult = proof && all.find(({ scenario }) => selectsScenario(proof.scenario, scenario));
  return (proofResult ?? all[0]!).scenario;
}

function unexplainedOf(published: readonly PublishedBuild[]): string {
  const lines = published.flatMap(({ release, standings }) =>
    [...standings.values()].flatMap(({ scenario, run, results }) => {
      const failedResults = results.filter(
        (result) =>
          isResultOfRelease(release, result) && (result.verdict === 'fail' || hasUnexplainedMissingMessages(result)),
      );
      const doubt = failedResults.some(hasUnexplainedMissingMessages) ? ', in which **messages were missing**' : '';
      const harm = failedResults.some(({ loss }) => loss === 'yes') ? ', which **lost messages**' : doubt;
      return failedResults.length === 0 ? [] : `- \`${scenario}\` on ${buildName(run)}${harm}\n`;
    }),
  );
  return lines.length === 0 ? '' : `\nThese failures match no known issue of their build:\n\n${lines.join('')}`;
}
