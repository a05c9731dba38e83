// Says what a run with `--program` has checked, and what it could not see.
import { listText } from '../../base/text/list.ts';
import { toPrintableLine } from '../../base/text/one-line.ts';
import type { ProgramMessages, TopicResult } from '../../lab/judge/program/result.ts';

/** Returns the summary of a run without findings. The text claims no more than was observed. */
export function noFindingsSummary(all: readonly ProgramMessages[]): string {
  const topics = all.flatMap((counts) => counts.topics).filter(({ sent }) => sent > 0);
  const waits = all.some((counts) => counts.scheduled + counts.undecided + counts.uncommitted + counts.retrying > 0);
  if (topics.every(({ acknowledged }) => acknowledged === 0))
    return 'no message was acknowledged, because the program sends one-way';
  if (waits) return 'every acknowledged message is stored, and some are still waiting';
  if (!topics.some(isConsumed)) return 'every acknowledged message is stored, and the program consumes none';
  const isWhole = topics.every(({ groups, acknowledged }) => groups.some(({ delivered }) => delivered >= acknowledged));
  if (!isWhole) return 'every acknowledged message is stored, and no consumer misses one that it should get';
  return `every acknowledged message is stored and ${topics.every((topic) => topic.reportsProcessing) ? 'processed' : 'delivered'}`;
}

export function coverageNotes(all: readonly ProgramMessages[]): string[] {
  const topics = all.flatMap((counts) => counts.topics);
  const unreported = new Set(
    topics.filter((topic) => isConsumed(topic) && !topic.reportsProcessing).map(({ topic }) => toPrintableLine(topic)),
  );
  const unseen = [
    ...(all.some(({ reportsSends }) => !reportsSends) ? ['tells its caller of a failed send'] : []),
    ...(unreported.size > 0 ? [`drops a message of ${listText([...unreported])} that it has received`] : []),
  ];
  return [
    ...Array.from(
      Map.groupBy(topics, ({ topic }) => topic),
      ([topic, topicResults]) => toPrintableLine(`Topic ${topic}: ${topicText(topicResults)}.`),
    ),
    ...(unseen.length === 0
      ? []
      : [
          `Traffic does not show whether the program ${unseen.join(', or ')}. JSON lines after {"protocol":1} do: see docs/programs.md.`,
        ]),
  ];
}

/**
 * Summarizes how many messages of one topic were acknowledged and delivered.
 * @param results the topic's results from all failures
 */
function topicText(results: readonly TopicResult[]): string {
  if (results.every(({ sent }) => sent === 0))
    return 'not tested, because nothing was sent to it. --feed sends messages';
  const groups = Array.from(
    Map.groupBy(
      results.flatMap((result) => result.groups),
      ({ group }) => group,
    ),
    ([group, groupResults]) =>
      `${groupResults.reduce((sum, { delivered }) => sum + delivered, 0)} delivered to ${group}`,
  );
  return `${countAcknowledgedInTopics(results)} acknowledged, ${groups.join(', ') || 'no consumer'}`;
}

export function countAcknowledgedInTopics(topics: readonly TopicResult[]): number {
  return topics.reduce((sum, { acknowledged }) => sum + acknowledged, 0);
}

function isConsumed({ groups }: TopicResult): boolean {
  return groups.some(({ delivered }) => delivered > 0);
}
