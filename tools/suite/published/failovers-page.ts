import path from 'node:path';
import { projectRoot } from '../../base/paths/project-root.ts';
import { markdownTable } from '../../base/text/table.ts';
import { measuredAnswer } from '../../model/known-issues/failover-advice.ts';
import {
  type Failover,
  failoversPagePath,
  hasLost,
  layoutFile,
  layouts,
  measuredFailures,
  recordedFailovers,
} from '../../model/known-issues/failovers.ts';
import { causeLink } from './results-page.ts';
import { buildName } from './standing.ts';

export const failoversPageFile = path.join(projectRoot, failoversPagePath);

export function failoversPage(all = recordedFailovers()): string {
  const builds = [...Map.groupBy(all, (one) => `${buildName(one)}, ${one.layout}`)].sort(
    ([, [a]], [, [b]]) => buildName(a!).localeCompare(buildName(b!)) || a!.layout.localeCompare(b!.layout),
  );
  const failures = Object.keys(measuredFailures);
  const rows = builds.map(([name, own]) =>
    [name].concat(failures.map((wanted) => failoverCell(own.filter(({ failure }) => failure === wanted)))),
  );
  const causes = new Set(all.flatMap(({ issues = [] }) => issues));
  return `# Measured failovers

*Generated from \`matrix/failovers.ndjson\`.*

${measuredAnswer(all)}

Each column is one [failure of the master](../own-cluster.md#reading-the-table). A cell has the acknowledged messages that each run lost,
and below them the seconds for which its writes stopped. "∞" means that writes had not resumed after about a minute. "?" is unknown,
because the machine was too busy or the group did not recover.

${markdownTable(['Release, layout', ...Object.values(measuredFailures)], rows).join('\n')}

"Pair" has ${layouts.pair}, and "three" has ${layouts.three}. Both have three sites, one controller that does not fail,
\`allAckInSyncStateSet=true\`, and RocketMQ's default timeouts. Known issues that these runs showed: ${Array.from(causes, (id) => causeLink(id, id)).join(', ')}.
[The fixes](../targets.md#fixes-and-planted-regressions) are Byteman rules, not the [source patches](../patches.md), and are not for production.

Three replicas refuse writes until the remaining slave ${causeLink('slave-stays-with-former-master', 'has found the new master')}.
That also happens without the lab, but after a network fault its proxies prolong the stall beyond a minute.
A pair resumes sooner, but then has only one copy of each new message.

The clusters were new and lightly loaded, and ran on ${[...new Set(all.map(({ hardware }) => hardware))].join(' or ')}.
Stock clients can take 30 s longer to find a new master.

## What the table does not show

A few runs cannot rule out a loss, and [every measured release can lose messages](apache-results.md#causes-of-data-loss). These runs had no topic
with a message type, no power loss and no full disk, and did not measure when a second copy exists again. In other runs on 5.3.3:

| Event | Result |
|---|---|
| a failover, with one FIFO topic | ${causeLink('topics-with-attributes-vanish-from-slaves', 'sends to all topics failed')} |
| a power loss soon after a new log file | ${causeLink('checkpoint-ahead-of-queues', 'the replica lacked messages')} when it was elected again |
| a full disk | ${causeLink('timer-messages-dropped-after-three-tries', 'due timer messages were lost')} |
| planned switches under traffic | one ${causeLink('replaced-master-skips-its-slaves', 'lost a message')}, and most ${causeLink('slave-dispatches-without-end', 'left the pair with one copy')} for over a minute |

## Other releases

By its source code, 5.3.4 has fixes that 5.3.3 lacks, and not the bug that 5.4.0 introduced. It is untested, because its servers were not
available from Maven. This measures one line of the table on an unpacked distribution, or on any other [target](../targets.md):

\`\`\`sh
npm run conformance -- --cluster ${layoutFile('pair')} --target dist:/opt/rocketmq-5.3.4 \\
  --row ${failures.map((name) => `'${name}'`).join(' ')}
\`\`\`
`;
}

function failoverCell(runs: readonly Failover[]): string {
  if (runs.length === 0) return 'not run';
  const lost = runs.map((one) => (hasLost(one) ? `**${one.lost}**` : one.lost === 0 ? '0' : '?'));
  const stops = runs.map(({ stopped }) =>
    typeof stopped === 'number' ? Math.ceil(stopped / 1000) : { unending: '**∞**', unknown: '?' }[stopped],
  );
  return `${lost.join(', ')} lost<br>${stops.join(', ')} s`;
}
