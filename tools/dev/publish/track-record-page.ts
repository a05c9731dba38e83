import path from 'node:path';
import { satisfies } from 'semver';
import { projectRoot } from '../../base/paths/project-root.ts';
import { markdownTable } from '../../base/text/table.ts';
import { evidenceOf } from '../../model/known-issues/evidence.ts';
import { type KnownIssue, knownIssues } from '../../model/known-issues/known-issue.ts';
import { issueLink } from './known-issues-page.ts';
import { isFixedIn, type ProofRun, type ProofOutcome, proofRunsOf } from '../../model/known-issues/track-record.ts';
import { referenceLink } from '../../model/known-issues/upstream.ts';

export const trackRecordFile = path.join(projectRoot, 'docs/reference/track-record.md');

const isReproduced = (issue: KnownIssue) => evidenceOf(issue).level === 'reproduced';
const isDecided = ({ outcome }: ProofRun) => outcome !== 'undecided';
const upstreamBugs = () => knownIssues().filter(({ upstream }) => upstream !== undefined);
const runsOnFixedReleases = (issue: KnownIssue) =>
  proofRunsOf(issue).filter(({ release }) => isFixedIn(release, issue));

interface HeadlineFigures {
  readonly selected: number;
  readonly reproduced: number;
  /** The number of reproduced bugs whose scenario passed on a fixed release. */
  readonly confirmed: number;
  /** The number of reproduced bugs that have no fix. */
  readonly unfixed: number;
}

function headlineFigures(): HeadlineFigures {
  const reproduced = upstreamBugs().filter(isReproduced);
  return {
    selected: upstreamBugs().length,
    reproduced: reproduced.length,
    confirmed: reproduced.filter((issue) => runsOnFixedReleases(issue).some(({ outcome }) => outcome === 'passed'))
      .length,
    unfixed: reproduced.filter(({ fixed }) => fixed === null).length,
  };
}

export function trackRecordPage(): string {
  const { reproduced, selected, confirmed, unfixed } = headlineFigures();
  const others = knownIssues().filter((issue) => issue.upstream === undefined && isReproduced(issue));
  const open = upstreamBugs().filter((issue) => !isReproduced(issue));
  const openRows = open.map((issue) => [
    issueLink(issue.id),
    referenceLink(issue),
    issue.notReproduced ?? 'Not attempted.',
  ]);
  return `# Track record

*Generated from \`matrix/known-issues\` and \`matrix/results\`.*

Switchlab reproduces **${reproduced} of ${selected}** selected bugs in failover, replication and recovery. For **${confirmed}** of them, the same scenario also passed on a
release with the fix. The others have no fix (${unfixed}), or a fix but no passing run (${reproduced - confirmed - unfixed}).

Each selected bug was reported or fixed upstream, affects 5.0.0 or a later release, and is visible to a black-box test. The selection is
model-labelled: a language model applied these criteria. A bug counts as reproduced when its scenario fails on a real release with the
bug's signature: the expected step and kind of failure.

[Known issues](known-issues.md) describes each bug, with its releases. To rerun a row, use its id:

\`\`\`sh
npm run conformance -- --track-record truncated-messages-come-back
\`\`\`

This runs the scenario on an affected release and on the first fixed release that Maven provides, without the restarts and failovers of
the final audit. It adds the runs to \`matrix/results\`, from which this page is generated; the [runs of the whole suite](apache-results.md)
count too. Without ids, the command runs the scenarios that have no recorded result; \`--shard\` divides them into parts. A run that was
inconclusive, or that another known issue ended, is recorded but not counted.

## Reproduced

A release without a count had that result in every run.

${reproducedTable(upstreamBugs().filter(isReproduced))}

## Not reproduced

${markdownTable(['Bug', 'Upstream', 'Reason'], openRows).join('\n')}
${others.length === 0 ? '' : `\n## Other known issues that are reproduced\n\n${reproducedTable(others)}\n`}`;
}

function reproducedTable(issues: readonly KnownIssue[]): string {
  const rows = issues.map((issue) => {
    const affected = proofRunsOf(issue).filter(({ release }) => satisfies(release, issue.affected));
    const onFixed =
      releaseOutcomesText(runsOnFixedReleases(issue), 'passed') || (issue.fixed === null ? 'unfixed' : 'not run');
    return [
      issueLink(issue.id, `\`${issue.id}\``),
      issue.upstream === undefined ? '' : referenceLink(issue),
      releaseOutcomesText(affected, 'reproduced'),
      onFixed,
      String([...affected, ...runsOnFixedReleases(issue)].filter(isDecided).length),
    ];
  });
  return markdownTable(['Bug', 'Upstream', 'Reproduced', 'Passes after the fix', 'Runs'], rows).join('\n');
}

/**
 * Lists the releases of these runs, with a count where only some runs had the wanted outcome: `5.3.3, 5.5.1 (2 of 3)`.
 */
function releaseOutcomesText(runs: readonly ProofRun[], wanted: ProofOutcome): string {
  const parts = [...Map.groupBy(runs, ({ release }) => release)].map(([release, releaseRuns]) => {
    const decided = releaseRuns.filter(isDecided);
    const count = decided.filter(({ outcome }) => outcome === wanted).length;
    if (decided.length === 0) return `${release} (no result)`;
    return count === decided.length ? release : `${release} (${count} of ${decided.length})`;
  });
  return parts.join(', ');
}
