import path from 'node:path';
import { projectRoot } from '../../base/paths/project-root.ts';
import { markdownTable } from '../../base/text/table.ts';
import { counted } from '../../base/text/units.ts';
import { buildName, byBuild } from '../../model/known-issues/builds.ts';
import { measuredAnswer, outcomeText } from '../../model/known-issues/failover-advice.ts';
import {
  choicesWithTypedTopics,
  dropsTypedTopics,
  type Failover,
  failoversPagePath,
  hasLost,
  layouts,
  measuredChoices,
  measuredFailures,
  recordedFailovers,
  wantedEvents,
} from '../../model/known-issues/failovers.ts';
import { causeLink } from './cause-link.ts';
import { longLivedTable } from './long-lived-table.ts';

export const failoversPageFile = path.join(projectRoot, failoversPagePath);

export function failoversPage(all = recordedFailovers()): string {
  const current = byBuild(all).flat();
  const [ofLongLived, ofNew] = [current.filter((one) => one.longLived), current.filter((one) => !one.longLived)];
  return `# Measured failovers

*Generated from \`matrix/failovers.ndjson\`.*

${measuredAnswer(all)}${answerForTypedTopics(all)}

Each column is one [failure of the master](../own-cluster.md#reading-the-table). "Pair" has ${layouts.pair}, and "three" has ${layouts.three}.
Both have three sites, one controller that does not fail, \`allAckInSyncStateSet=true\`, and RocketMQ's default timeouts. "∞" means that writes had not
resumed after about a minute. "?" is unknown, because the machine was too busy or the group did not recover. Stock clients can take 30 s longer to
find a new master.

## On long-lived clusters

${ofLongLived.length === 0 ? 'No event has been recorded yet, so the advice rests on new clusters alone.' : longLivedSection(ofLongLived)}

### Measuring a line

\`\`\`sh
npm run campaign -- --failovers pair --target 5.5.1 --for 3h --name failovers-5.5.1-pair
node tools/suite/published/publish.ts test-results/failovers-5.5.1-pair
\`\`\`

The first command runs only the events that the published table and its own folder lack: ${wantedEvents.pair} in each cell of a pair, and ${wantedEvents.three} for \`three\`.
An event takes one to three minutes. After \`--for\`, it starts no further cluster, and a part can be published. \`--row\` and \`--events\` select other
cells and numbers, and \`--without typed-topics\` measures a line of its own. For the patched build, add \`--fixes patches\`, or name a patched
distribution with \`--target dist:<folder>\`. The exit code is 1 after an unexplained failure, and otherwise 2 if events are lacking or messages were missing.

By its source code, 5.3.4 has fixes that 5.3.3 lacks, and not the bug that 5.4.0 introduced. It is untested, because its servers were not
available from Maven. \`--target dist:/opt/rocketmq-5.3.4\` measures an unpacked distribution.

${newClustersSection(ofNew)}`;
}

function answerForTypedTopics(all: readonly Failover[]): string {
  const [[best], [other]] = [measuredChoices(all), choicesWithTypedTopics(all)];
  if (best === undefined || other === undefined || !dropsTypedTopics(best.release)) return '';
  return `\n\nThe best measured stock release without that bug is ${other.release} with ${layouts[other.layout]}: it ${outcomeText(other)}.`;
}

function longLivedSection(events: readonly Failover[]): string {
  const unexplained = events.filter((one) => one.unexplained ?? one.missing).length;
  const noted = Map.groupBy(
    events.filter(({ note }) => note),
    (one) => `${buildName(one)}: ${one.note}`,
  );
  const notes = Array.from(noted, ([text, { length }]) => `\n\n${counted(length, 'event')} on ${text}`);
  return `A cluster runs the production workload on small log files, with \`timerEnableRetryUntilSuccess=true\`, and gets one event after another.
A fault lasts until writes have resumed and every timeout has passed, which takes at least 20 s. A site stays cut off for up to a minute, or
longer on a busy machine. The lab then clears the fault, and checks topics, messages and
replicas. Most recorded events did not compare the queues of the producers that measure the stop, so one can reveal a loss that an earlier one caused.
After a failed check, that event counts as failed, the earlier ones keep the results of their own checks, and a new cluster takes over. A rolling restart restarts the slaves, elects one, and restarts the
former master.

${longLivedTable(events).join('\n')}${notes.join('')}

"Lost" and "topics" give the protected messages and the topics that were lost, and in how many events. If in-sync replicas diverge, the next failover
can lose messages, so the advice ranks that like a loss; the workload's messages are then not counted. Small log files make some causes of it,
such as ${causeLink('checkpoint-ahead-of-queues', 'incomplete queues after a power loss')}, far likelier than the default size does.
So did the power losses recorded in 2026: they discarded queue entries that Linux would have written back after 30 s, and spared the epoch file.
A power loss has "?" unless its record says that no missing message was excused as unflushed, which old records do not.

"Stop" is the longest time without an
acknowledgement, and "one copy" the time for which the SyncStateSet had one member, the fault included; its "∞" means that the cluster was given up
first. Both have the upper median and the maximum. The workload has open transactions, so a former master of a stock release
${causeLink('transaction-check-blocks-demotion', 'takes a minute to become a slave')}.

${provenanceOf(events)}${unexplained === 0 ? '' : ` **Events with an unexplained failure: ${unexplained}.**`}`;
}

function provenanceOf(events: readonly Failover[]): string {
  const causes = Array.from(new Set(events.flatMap(({ issues = [] }) => issues)), (id) => causeLink(id, id));
  const hardware = [...new Set(events.map((one) => one.hardware))].join(' or ');
  return `Measured on ${hardware}. Known issues that these runs showed: ${causes.join(', ') || 'none'}.`;
}

function newClustersSection(all: readonly Failover[]): string {
  const failures = Object.keys(measuredFailures);
  const rows = byBuild(all).flatMap((ofBuild) =>
    Object.keys(layouts).flatMap((layout) => {
      const own = ofBuild.filter((one) => one.layout === layout);
      const cells = failures.map((wanted) => failoverCell(own.filter(({ failure }) => failure === wanted)));
      return own.length === 0 ? [] : [[`${buildName(own[0]!)}, ${layout}`].concat(cells)];
    }),
  );
  return `## On new clusters

Each of these runs had a new, lightly loaded cluster. They count for the advice until long-lived clusters have measured the stop for each kind of event, and a line
that has only such runs ranks last. A cell has the
acknowledged messages that each run lost, and below them the seconds for which its writes stopped.

${markdownTable(['Build, layout', ...Object.values(measuredFailures)], rows).join('\n')}

${provenanceOf(all)}
[Byteman rules](../targets.md#fixes-and-planted-regressions) are not the [source patches](../patches.md), and are not for production.

On stock releases, three replicas refuse writes until the remaining slave ${causeLink('slave-stays-with-former-master', 'has found the new master')}.
That also happens without the lab, but after a network fault its proxies prolong the stall beyond a minute.
A pair resumes sooner, but then has only one copy of each new message.

### What the table does not show

A few runs cannot rule out a loss, and [every measured release can lose messages](apache-results.md#causes-of-data-loss). These runs had no topic
with a message type, no power loss and no full disk, and did not measure when a second copy exists again. In other runs on 5.3.3:

| Event | Result |
|---|---|
| a failover, with one FIFO topic | ${causeLink('topics-with-attributes-vanish-from-slaves', 'sends to all topics failed')} |
| a power loss soon after a new log file | ${causeLink('checkpoint-ahead-of-queues', 'the replica lacked messages')} when it was elected again |
| a full disk | ${causeLink('timer-messages-dropped-after-three-tries', 'due timer messages were lost')} |
| planned switches under traffic | one ${causeLink('replaced-master-skips-its-slaves', 'lost a message')}, and most ${causeLink('slave-dispatches-without-end', 'left the pair with one copy')} for over a minute |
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
