import path from 'node:path';
import { projectRoot } from '../../base/paths/project-root.ts';
import { countWithNoun } from '../../base/text/units.ts';
import { buildName, isSameBuild, patchedBuild } from '../../model/known-issues/builds.ts';
import {
  recordsForRanking,
  type FailoverRecord,
  failoversPagePath,
  hasCurrentFault,
  measuredLayouts,
  recordedFailovers,
  eventsWantedPerCell,
} from '../../model/known-issues/failovers.ts';
import { issueLink } from './known-issues-page.ts';
import { failoversByEventTable, totalsTable } from '../../suite/published/failover-tables.ts';
import { recordsByShownBuild } from './shown-builds.ts';

export const failoversPageFile = path.join(projectRoot, failoversPagePath);

export function failoversPage(all = recordedFailovers()): string {
  const present = recordsByShownBuild(all).flatMap(byLayout);
  const shown = present.flat().filter(hasCurrentFault);
  const sections = Array.from(
    Map.groupBy(present.flatMap(recordsForRanking).filter(hasCurrentFault), configurationName),
    ([name, events]) => `### ${name}\n\n${failoversByEventTable(events).join('\n')}`,
  );
  return `# Measured failovers

*Generated from \`matrix/failovers.ndjson\`, which also has the records of withdrawn patch series.*

These are failovers of real processes in controller mode. [Measurements](../measurements.md#failovers) has the summary. A configuration is one build
with one layout and one kind of topic. The layout "pair" has ${measuredLayouts.pair}, and "three" has ${measuredLayouts.three}. A typed topic has a \`message.type\`.

| Column | Meaning |
|---|---|
| With loss | failovers that lost topics or [protected messages](../results.md#lost-messages) |
| Diverged | failovers after which in-sync replicas differed. The workload's messages are then not counted. The next failover could lose some |
| Unknown | other failovers that were not fully checked. This includes a power loss if the check may have excused missing messages as unflushed |
| Unexplained | failovers with a failed check that no known issue explains |
| Outage | the longest time without an acknowledgement in one failover |
| Not resumed | failovers after which writes were still stopped after about a minute |
| Not timed | failovers in which the machine was too busy, or the group did not recover |
| Most on one cluster | the largest number of events that one cluster went through |
| One copy | the time for which the SyncStateSet had one member, the fault included |

Times are rounded up, and a median is the upper one. A dash is a figure that was not measured. Further columns are left out where they have only
zeros and dashes.

## Totals

${totalsTable(Map.groupBy(shown, configurationName)).join('\n')}

${notesOn(shown).join('\n\n')}

## By event

[The failures of a cluster](cluster-failures.md#reading-the-table) describes the events. A rolling restart restarts the slaves, elects one, and restarts the former master.

${sections.join('\n\n')}

## Method

A cluster has three sites, one controller that does not fail, \`allAckInSyncStateSet=true\`, \`timerEnableRetryUntilSuccess=true\` and RocketMQ's default
timeouts. It runs the [production workload](campaigns.md#the-workload), and gets one event after another. A fault lasts until writes have resumed and every timeout has
passed, which takes at least 20 s. A site stays cut off for up to a minute, or longer on a busy machine. The lab then clears the fault, and checks topics,
messages and replicas. After a failed check, a new cluster takes over, and the earlier events keep their results.

- After most events, the lab did not compare the queues that it uses to time the outage. A loss in those queues can therefore count for a later event than its cause.
- Log files are small, which makes ${issueLink('checkpoint-ahead-of-queues', 'incomplete queues after a power loss')} far likelier.
- The tables omit the recorded power losses that were unrealistic. These closed the master's connections, and so caused an election at once. Some also discarded
  queue entries that Linux would have written back, and spared the epoch file.
- The lab's network proxies accept connections during a partition, which prolongs the stall of three replicas.
- The workload has open transactions, so a former master of a stock release ${issueLink('transaction-check-blocks-demotion', 'takes a minute to become a slave')}.
- On "new clusters", each event had a lightly loaded cluster of its own, without typed topics or the timer setting. These runs are listed by
  event only until long-lived clusters have timed every event.

<a id="measuring-a-line"></a>

### Measuring a configuration

\`\`\`sh
npm run campaign -- --failovers pair --target 5.5.1 --for 3h --name failovers-5.5.1-pair
node tools/dev/publish/publish.ts test-results/failovers-5.5.1-pair
\`\`\`

The first command runs only the events that the published table and its own folder lack: ${eventsWantedPerCell.pair} of each kind for a pair, and ${eventsWantedPerCell.three} for \`three\`.
An event takes one to three minutes. After \`--for\`, it starts no further cluster, and a part can be published. \`--row\` and \`--events\` select other
events and numbers, and \`--without typed-topics\` measures a separate configuration. Add \`--fixes patches\` for the patched build, or name a
distribution, such as 5.3.4, with \`--target dist:<folder>\`. The exit code is 1 if the table has a loss or a failed check, unless \`--known-failing\` lists
its known issue, and otherwise 2 if events are lacking or messages were missing.
`;
}

/** Groups a build's failovers by layout. Within each layout, those on long-lived clusters come first. */
function byLayout(ofBuild: readonly FailoverRecord[]): FailoverRecord[][] {
  const sorted = ofBuild.toSorted((a, b) => Number(!a.longLived) - Number(!b.longLived));
  return Object.keys(measuredLayouts).map((layout) => sorted.filter((failover) => failover.layout === layout));
}

function configurationName(failover: FailoverRecord): string {
  const { layout, longLived } = failover;
  const kind = longLived === undefined ? 'new clusters' : `${longLived.hasTypedTopics ? '' : 'no '}typed topics`;
  return `${buildName(failover)}, ${layout}, ${kind}`;
}

function notesOn(events: readonly FailoverRecord[]): string[] {
  const noted = Map.groupBy(
    events.filter(({ note }) => note),
    (event) => `${buildName(event)}: ${event.note}`,
  );
  const causes = Array.from(new Set(events.flatMap(({ issues = [] }) => issues)), (id) => issueLink(id));
  const hardware = [...new Set(events.map((event) => event.hardware))].join(' or ');
  const isMeasured = events.some((event) => isSameBuild(event, patchedBuild()));
  return [
    ...(isMeasured ? [] : [`**The present series, ${buildName(patchedBuild())}, has no measured failover.**`]),
    ...Array.from(noted, ([text, { length }]) => `${countWithNoun(length, 'event')} on ${text}`),
    `Measured on ${hardware}. Known issues that these runs showed: ${causes.join(', ') || 'none'}.`,
  ];
}
