import path from 'node:path';
import { projectRoot } from '../../base/paths/project-root.ts';
import { markdownTable } from '../../base/text/table.ts';
import { ruleIds } from '../../lab/targets/fixes.ts';
import { buildName } from '../../model/known-issues/builds.ts';
import { evidenceOf, titleWithEvidence } from '../../model/known-issues/evidence.ts';
import { fixedRelease } from '../../model/known-issues/fix-proofs.ts';
import {
  issuesDespite,
  type KnownIssue,
  knownIssues,
  releaseMayHaveIssue,
} from '../../model/known-issues/known-issue.ts';
import { isResultOf, type RecordedResult } from '../../model/known-issues/recorded-results.ts';
import type { Search } from '../../model/known-issues/searches.ts';
import { upstreamStatus } from '../../model/known-issues/upstream.ts';
import { markdownText } from '../report/text/markdown.ts';
import { patchOf } from '../../model/known-issues/patches.ts';
import { causeLink } from './cause-link.ts';
import { amendmentsTable } from './amendments.ts';
import { losesInControllerMode, observedCauses, unpatchedCauses } from '../../model/known-issues/remaining-causes.ts';
import { searchesSection } from './searches-section.ts';
import { hasFailed, missedMessages, type PublishedBuild, rankOf } from './standing.ts';
import { summaryTable } from './summary.ts';
import { refersTo } from '../../model/known-issues/signature.ts';

export const resultsPageFile = path.join(projectRoot, 'docs/reference/apache-results.md');

interface Cause {
  readonly issue: KnownIssue;
  /** For each build, the scenarios with a current failure that is credited to the issue. */
  readonly failures: readonly (readonly RecordedResult[])[];
  /** The same for the results that are not current. */
  readonly earlier: readonly (readonly RecordedResult[])[];
}

export function resultsPage(published: readonly PublishedBuild[], searches: readonly Search[]): string {
  const observed = observedCauses();
  const causes = knownIssues()
    .map((issue) => causeOf(issue, published))
    .filter((cause) => [...cause.failures, ...cause.earlier].flat().length > 0)
    .sort((a, b) => b.failures[0]!.length - a.failures[0]!.length);
  const releases = published.map(({ runs }) => buildName(runs[0]!));
  const [losing, others] = [causes.filter(losesData), causes.filter((cause) => !losesData(cause))];
  const findingsOf = (cause: Cause) => countsOf(cause, published).concat(scenarioOf(cause));
  const otherRows = others.map((cause) => [causeLink(cause.issue.id, cause.issue.id)].concat(findingsOf(cause)));
  const lossRows = losing.map((cause) =>
    [`${markdownText(cause.issue.title)} ${causeLink(cause.issue.id, 'Details')}`].concat(
      findingsOf(cause),
      upstreamStatus(cause.issue),
    ),
  );
  return `# Results of Apache RocketMQ releases

*Generated from \`matrix/results\` and \`matrix/searches.ndjson\`.*

This page shows why [scenarios](../conformance.md) failed on Apache's releases. The scenarios inject faults on purpose, and one cause can fail
many of them, so the counts are neither failure rates nor numbers of bugs. The [statements](statements.md) and [runs](runs.md) have the details, and
[measured failovers](failovers.md) compares the builds under ordinary failures.

${summaryTable(published).join('\n')}

Every build is counted by one rule. A result is current if the scenario's steps, files and profile have not changed since, and a scenario counts with
its worst current result: a later pass hides neither a loss nor missing messages that may only have been late. Patches count only for the series that they were run with. The runs with
[Byteman rules](../targets.md#fixes-and-planted-regressions) had different sets of rules, and say nothing about the [source patches](../patches.md).

**A zero does not mean that a build is safe.** [Endings](../writing-scenarios.md#what-is-always-checked) avoid the triggers of known losses, and losses
that [a scenario's settings allow](../results.md#lost-messages) are not counted.

To reproduce a cause, run its scenario. Some causes depend on timing, and need several attempts:

\`\`\`sh
npm run conformance -- <scenario> --target apache:<release>
\`\`\`

## Causes of data loss

These can lose messages or the progress of consumers. The columns of the builds count failed scenarios, with or without a loss, and a
scenario can have several causes. "Earlier" means that only results which are not current show the cause. "Not seen" refers to the published runs of the suite only.

${markdownTable(['Cause', ...releases, 'Scenario', 'Upstream'], lossRows).join('\n')}
${unexplainedOf(published)}
## Other causes

[Known issues](known-issues.md) describes these, with their workarounds.

${markdownTable(['Cause', ...releases, 'Scenario'], otherRows).join('\n')}

## Searches

${searchesSection(searches)}

## What the patches leave

Of the ${observed.stock} causes of data loss in controller mode that affect ${fixedRelease} and were seen on a server, ${observed.patched} have no [source patch](../patches.md).
This list also has those that were only read in the source or in a report. The page of each patched cause says what its patch leaves.

${unpatchedCauses()
  .map((issue) => `- ${markdownText(titleWithEvidence(issue))} ${causeLink(issue.id, 'Details')}`)
  .join('\n')}

## What the fixes leave

${leftByFixes(published)}

## Retractions and corrections

No record is deleted or edited. A later line retracts or corrects it, and the pages count it accordingly.

${amendmentsTable().join('\n')}
`;
}

function causeOf(issue: KnownIssue, published: readonly PublishedBuild[]): Cause {
  const showsOn = (release: string) => (one: RecordedResult) =>
    isResultOf(release, one) && hasFailed(one) && one.issues?.includes(issue.id);
  return {
    issue,
    failures: published.map(({ release, standings }) =>
      [...standings.values()].flatMap(({ results }) => results.find(showsOn(release)) ?? []),
    ),
    earlier: published.map(({ release, earlier }) => earlier.filter(showsOn(release))),
  };
}

function leftByFixes(published: readonly PublishedBuild[]): string {
  const fixes = ruleIds();
  const complete = published
    .flatMap(({ runs }) => runs)
    .filter((run) => !run.patches && fixes.every((id) => run.fixes?.includes(id)));
  const scenarios = new Set(complete.flatMap(({ results }) => results.map(({ scenario }) => scenario)));
  const left = issuesDespite(fixes).filter(losesInControllerMode);
  const observed = left.filter((issue) => evidenceOf(issue).level !== 'read');
  const items = observed.map(
    (issue) =>
      `- ${markdownText(titleWithEvidence(issue))} ${causeLink(issue.id, fixes.includes(issue.id) ? 'The rules are incomplete' : 'No rules')}${patchOf(issue.id) ? ', but a source patch exists' : ''}.`,
  );
  const covered = scenarios.size === 0 ? 'No scenario has' : `Only ${scenarios.size} scenarios have`;
  return `Each of the ${fixes.length} [fixes](../targets.md#fixes-and-planted-regressions) by Byteman rules confirms a cause in one scenario. ${covered} a published
run with all of them. These causes of data loss remain with them in controller mode on ${fixedRelease}:

${items.join('\n')}

Another ${left.length - observed.length} were only read in the source or in a report.`;
}

const losesData = ({ issue }: Cause) => issue.harm === 'lost';

function countsOf({ issue, failures, earlier }: Cause, published: readonly PublishedBuild[]): string[] {
  return published.map(({ release, runs }, index) => {
    const { length } = failures[index]!;
    if (length > 0) return String(length);
    if (runs.some(({ fixes = [], patches = [] }) => [...fixes, ...patches].includes(issue.id))) return 'fix applied';
    if (earlier[index]!.length > 0) return 'earlier';
    return releaseMayHaveIssue(release, issue) ? 'not seen' : 'not affected';
  });
}

/** The scenario to cite for an issue: its proof scenario if that failed, and otherwise the one with the worst result. */
function scenarioOf({ issue: { proof }, failures, earlier }: Cause): string {
  const all = [failures, earlier].flatMap((some) => some.flat().sort((a, b) => rankOf(a) - rankOf(b)));
  const own = proof && all.find(({ scenario }) => refersTo(proof.scenario, scenario));
  return `\`${(own ?? all[0]!).scenario}\``;
}

function unexplainedOf(published: readonly PublishedBuild[]): string {
  const lines = published.flatMap(({ release, standings }) =>
    [...standings.values()].flatMap(({ scenario, run, results }) => {
      const own = results.filter((one) => isResultOf(release, one) && (one.verdict === 'fail' || missedMessages(one)));
      const doubt = own.some(missedMessages) ? ', in which **messages were missing**' : '';
      const harm = own.some(({ loss }) => loss === 'yes') ? ', which **lost messages**' : doubt;
      return own.length === 0 ? [] : `- \`${scenario}\` on ${buildName(run)}${harm}\n`;
    }),
  );
  return lines.length === 0 ? '' : `\nNo known cause explains these failures:\n\n${lines.join('')}`;
}
