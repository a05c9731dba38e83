import { countWithNoun, durationText, bytesText } from '../../base/text/units.ts';
import type { LogChoice } from './choose-log.ts';
import { lastLogIndex } from './choose-log.ts';
import type { ConvertedMember } from './convert.ts';
import type { GroupPlan, LocalMember } from './group.ts';
import type { MemberLogSummary } from './member-log.ts';
import { requiredMoves } from './new-settings.ts';
import type { QueueSummary } from './new-store.ts';
import { tableLines } from '../../base/text/table.ts';
import type { CommandResult } from '../../base/text/result.ts';
import type { Verdict } from '../../base/verdict.ts';
import type { VerificationFailure } from './proof-failure.ts';

/**
 * Lines that say which log was chosen, and which entries each other member lacks or drops.
 * @param groupSize the total number of members in the group
 */
export function logChoiceLines({ choice, plans }: GroupPlan, groupSize: number): string[] {
  const { winner, common } = choice;
  const isHere = [...plans.keys()].some(({ log }) => log === winner);
  const end = lastLogIndex(winner);
  const others = [...common].filter(([id]) => id !== winner.id);
  const first =
    others.length > 0 && others.every(([, shared]) => shared === end)
      ? `${[winner.id, ...others.map(([id]) => id)].join(', ')}: the same log, up to entry ${end}.`
      : `${winner.id}: its log is used, up to entry ${end}.`;
  const lines = [...plans.keys()].map(({ log }) => log).filter((log) => log !== winner);
  const unseen =
    common.size < groupSize ? [`${common.size} logs were compared, a majority of ${groupSize} (--members).`] : [];
  return [first, ...unseen, ...lines.flatMap((log) => differenceText(log, choice, isHere))];
}

function differenceText(log: MemberLogSummary, { winner, common }: LogChoice, isHere: boolean): string[] {
  const shared = common.get(log.id)!;
  const memberEnd = lastLogIndex(log);
  const end = lastLogIndex(winner);
  const lines = [];
  if (memberEnd > shared) {
    lines.push(
      `${log.id}: its entries ${shared + 1} to ${memberEnd} are dropped. Too few members had them, and the group continued without them.`,
    );
  }
  if (end > shared) {
    lines.push(
      isHere
        ? `${log.id}: gets the entries ${shared + 1} to ${end} from the log of ${winner.id}.`
        : `${log.id}: lacks the entries ${shared + 1} to ${end}. Start ${winner.id} first, and the others once it is master. They will replicate these entries from it.`,
    );
  }
  return lines;
}

export interface ConversionVerdict extends Verdict, CommandResult {}

export function failedConversionResult({ message }: VerificationFailure): ConversionVerdict {
  return {
    outcome: 'failed',
    verdict: 'Verification failed. Do not use the new store.',
    evidence: [message],
    next: ['Report this error.'],
  };
}

export function conversionResult(
  converted: readonly ConvertedMember[],
  conf: string | null,
  advice: string,
): ConversionVerdict {
  const whole = converted.filter(({ member }) => member.plan !== null);
  const [{ member: first }] = whole as [ConvertedMember];
  const { hidden, shifted } = first.log!;
  const { inPlace } = first.plan!;
  const isAlone = whole.length === 1;
  const evidence = [
    `Verified: ${verifiedRecordsText(converted)}.`,
    ...(hidden === 0 ? [] : [`${hidden} of them are in no queue, as before: their topic was deleted and recreated.`]),
    ...(shifted === 0
      ? []
      : [`${shifted} of them have a queue offset that differs from the one in their record, as before.`]),
    ...whole.flatMap(({ from }) => (from === null ? [] : shortenedQueueWarnings(from, first.queues))),
    ...whole.map(({ member }) => `New store: ${member.folder}`),
    ...(conf !== null && isAlone
      ? requiredMoves(conf, first.folder).map(({ from, to }) => `Move ${from} to ${to}, where broker.conf expects it.`)
      : []),
    inPlace
      ? 'The old log has been deleted, so rollback is not possible.'
      : 'The old store is unchanged. To roll back, start the group on it with the old configuration; messages written after the conversion are not in it.',
  ];
  return {
    outcome: 'passed',
    details: [queueTableLines(first.queues).join('\n'), advice],
    verdict: `${countWithNoun(whole.length, 'store was', 'stores were')} converted.`,
    evidence,
    notTested: ['starting a broker on the new store'],
    next: ['Start the group in controller mode on the new stores, as docs/leave-dledger.md describes.'],
  };
}

/** Warnings about queues that were longer in a cleanly stopped member's old store than in the new one. */
function shortenedQueueWarnings({ log, queueEnds }: LocalMember, queues: readonly QueueSummary[]): string[] {
  const ends = new Map(queues.map(({ topic, queueId, next }) => [`${topic}/${queueId}`, next]));
  return queueEnds.flatMap(({ topic, queueId, next }) => {
    const end = ends.get(`${topic}/${queueId}`) ?? 0;
    const text = `${log.id}: ${topic}, queue ${queueId}, had messages up to ${next - 1}, but the log has them only up to ${end - 1}.`;
    return next > end && log.stoppedCleanly ? [text] : [];
  });
}

export function queueTableLines(queues: readonly QueueSummary[]): string[] {
  const byTopic = Map.groupBy(
    queues.toSorted((a, b) => a.queueId - b.queueId),
    ({ topic }) => topic,
  );
  const rows = [...byTopic]
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .map(([topic, topicQueues]) => {
      const messages = topicQueues.reduce((sum, { first, next }) => sum + next - first, 0);
      const offsets = topicQueues.map(
        ({ queueId, first, next }) => `${queueId}: ${first < next ? `${first}-${next - 1}` : `none, next ${next}`}`,
      );
      return [topic, String(messages), offsets.join('  ')] as const;
    });
  return tableLines([['topic', 'messages', 'offsets by queue'], ...rows], {
    indent: '  ',
    isRight: (column) => column === 1,
    minWidths: [8],
  });
}

export function progressPrinter(
  print: (line: string) => void,
  now: () => number,
): (done: number, total: number) => void {
  const startedMs = now();
  let printedMs = startedMs;
  let first = -1;
  return (done, total) => {
    const nowMs = now();
    if (first === -1) first = done;
    if (nowMs - printedMs < Math.max(printEveryMs, (nowMs - startedMs) / linesMax)) return;
    printedMs = nowMs;
    const perMs = (done - first) / (nowMs - startedMs);
    const left = perMs === 0 ? '' : `, about ${durationText((total - done) / perMs)} left`;
    print(`${Math.floor((100 * done) / total)} % of ${bytesText(total)}${left}`);
  };
}

const printEveryMs = 2000;
/**
 * The interval between progress lines is at least the elapsed time divided by this number, so that long conversions
 * print less often.
 */
const linesMax = 20;

/** Describes the records that were verified, for example `120 records, each in its queue at its offset`. */
export function verifiedRecordsText(converted: readonly ConvertedMember[]): string {
  const logs = converted.filter(({ member }) => member.plan !== null).map(({ member }) => member.log!);
  const counts = logs.map(({ records }) => records);
  const { hidden, shifted } = logs[0]!;
  const records = `${new Set(counts).size === 1 ? counts[0] : counts.join(', ')} records`;
  return hidden + shifted === 0 ? `${records}, each in its queue at its offset` : records;
}
