import path from 'node:path';
import { projectRoot } from '../../base/paths/project-root.ts';
import { markdownTable } from '../../base/text/table.ts';
import { evidenceOf } from '../../model/known-issues/evidence.ts';
import { type KnownIssue, knownIssues } from '../../model/known-issues/known-issue.ts';
import { issueLink } from './known-issues-page.ts';
import { isFixedIn, proofRunsOf } from '../../model/known-issues/track-record.ts';
import { referenceLink } from '../../model/known-issues/upstream.ts';

export const trackRecordFile = path.join(projectRoot, 'docs/reference/track-record.md');

const isReproduced = (issue: KnownIssue) => evidenceOf(issue).level === 'reproduced';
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
  const open = upstreamBugs().filter((issue) => !isReproduced(issue));
  const { attempted = [], unattempted = [] } = Object.groupBy(open, ({ notReproduced }) =>
    notReproduced === undefined ? 'unattempted' : 'attempted',
  );
  const rows = attempted.map((issue) => [issueLink(issue.id), referenceLink(issue), issue.notReproduced!]);
  return `# Track record

*Generated from \`matrix/known-issues\` and \`matrix/results\`.*

Switchlab reproduces **${reproduced} of ${selected}** selected bugs that others found in failover, replication and recovery. For **${confirmed}** of them, the same scenario also passed on a
release with the fix. The others have no fix (${unfixed}), or a fix but no passing run (${reproduced - confirmed - unfixed}).

Each selected bug was reported or fixed upstream, affects 5.0.0 or a later release, and is visible to a black-box test. The selection is
model-labelled: a language model applied these criteria. A bug counts as reproduced when its scenario fails on a real release with the
bug's signature: the expected step and kind of failure.

[Known issues](known-issues.md) links each bug's report, and names the releases on which it was reproduced. To repeat that, pass its id:

\`\`\`sh
npm run conformance -- --track-record truncated-messages-come-back
\`\`\`

This runs the scenario on an affected release and on the first fixed release that Maven provides, without the restarts and failovers of
the final audit, and adds the runs to \`matrix/results\`. The [runs of the whole suite](../measurements.md#the-suite) count too. Without ids,
the command runs the scenarios that have no recorded result; \`--shard\` divides them into parts. A run that was inconclusive, or that another
known issue ended, is recorded but not counted.

## Not reproduced

We have not attempted ${unattempted.length} of the bugs. The others have these obstacles:

${markdownTable(['Bug', 'Upstream', 'Reason'], rows).join('\n')}
`;
}
