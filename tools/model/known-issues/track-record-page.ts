import path from 'node:path';
import { satisfies } from 'semver';
import { projectRoot } from '../../base/paths/project-root.ts';
import { markdownTable } from '../../base/text/table.ts';
import { evidenceOf, evidenceText } from './evidence.ts';
import { type KnownIssue, knownIssues, rangeText } from './known-issue.ts';
import { type RecordedRun, recordedRuns } from './track-record.ts';

export const trackRecordFile = path.join(projectRoot, 'docs/track-record.md');

const isReproduced = (issue: KnownIssue) =>
  issue.notReproduced === undefined && evidenceOf(issue).level === 'reproduced';
const upstreamBugs = () => knownIssues().filter(({ upstream }) => upstream !== undefined);

export function headlineFigures(): { readonly reproduced: number; readonly selected: number } {
  return { reproduced: upstreamBugs().filter(isReproduced).length, selected: upstreamBugs().length };
}

export function trackRecordPage(): string {
  const { reproduced, selected } = headlineFigures();
  const others = knownIssues().filter((issue) => issue.upstream === undefined && isReproduced(issue));
  const open = upstreamBugs().filter((issue) => !isReproduced(issue));
  const openRows = open.map((issue) => [
    bug(issue),
    releases(issue),
    issue.notReproduced ?? `Not attempted. Evidence so far: ${evidenceText(evidenceOf(issue)).split(',')[0]}.`,
  ]);
  return `# Track record

Switchlab reproduces **${reproduced} of ${selected}** selected bugs in failover, replication and recovery. Each was reported or fixed upstream, affects
5.0.0 or a later release, and is visible to a black-box test. The selection is model-labelled: a language model applied these
criteria. A bug counts when its scenario fails on a real
release with the bug's signature: the expected step and kind of failure. The scenario then runs on the first fixed release that Maven
provides, where it must pass.

To rerun a row, use its id:

\`\`\`sh
npm run conformance -- --track-record truncated-messages-come-back
\`\`\`

This adds the runs to \`matrix/track-record\`, from which this page is generated. Without ids, the command runs the scenarios that have no
recorded result; \`--shard\` divides them into parts. The runs skip the restarts and failovers of the final audit. Runs that
were inconclusive because the machine was overloaded are recorded, but not counted here.

## Reproduced

${reproducedTable(upstreamBugs().filter(isReproduced))}

## Not reproduced

${markdownTable(['Bug', 'Releases', 'Reason'], openRows).join('\n')}
${others.length === 0 ? '' : `\n## Other known issues that are reproduced\n\n${reproducedTable(others)}\n`}`;
}

function reproducedTable(issues: readonly KnownIssue[]): string {
  const rows = issues.map((issue) => {
    const runs = recordedRuns(issue.id);
    const isAffected = ({ release }: RecordedRun) => satisfies(release, issue.affected);
    const fixed = runs.filter((run) => !isAffected(run));
    const onFixed = tally(fixed, 'passed') || (issue.fixed === null ? '' : 'not run');
    return [bug(issue), releases(issue), `\`${issue.id}\``, tally(runs.filter(isAffected), 'reproduced'), onFixed];
  });
  return markdownTable(['Bug', 'Releases', 'Id', 'Reproduced', 'Passes after the fix'], rows).join('\n');
}

/** Counts the decisive runs with the wanted outcome per release, such as `5.3.3: 3 of 3`. */
function tally(runs: readonly RecordedRun[], wanted: RecordedRun['outcome']): string {
  const parts = [...Map.groupBy(runs, ({ release }) => release)].map(([release, own]) => {
    const decided = own.filter(({ outcome }) => outcome !== 'inconclusive');
    const count = decided.filter(({ outcome }) => outcome === wanted).length;
    return `${release}: ${decided.length === 0 ? 'inconclusive' : `${count} of ${decided.length}`}`;
  });
  return parts.join('; ');
}

function bug({ title, upstream, references }: KnownIssue): string {
  const link =
    upstream === undefined
      ? `[source](${references[0]})`
      : `[#${upstream}](https://github.com/apache/rocketmq/issues/${upstream})`;
  return `${title} ${link}`;
}

function releases({ affected, fixed }: KnownIssue): string {
  return `${rangeText(affected)}${fixed === null ? ', not fixed' : `, fixed in ${fixed}`}`;
}
