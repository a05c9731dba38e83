import type { MessageCounts, ProgramMessages, ProgramResult } from '../../judge/program/result.ts';

export function migrateProgramResult(result: ProgramResult): ProgramResult {
  const { messages } = result;
  return messages === undefined ? result : { ...result, messages: { ...laterFields(messages), ...messages } };
}

/**
 * Returns values for the fields that result files of earlier versions lack. The first version checked only one topic,
 * and required the program to print JSON lines.
 */
function laterFields({ acknowledged, unprocessed, displaced }: MessageCounts): Partial<ProgramMessages> {
  const ofSends = { unacknowledged: 0, revoked: 0, overdue: 0, early: 0, rolledBack: 0, scheduled: 0, undecided: 0 };
  const ofDeliveries = { skipped: 0, stalled: 0, beforeStart: 0, outOfOrder: 0, uncommitted: 0 };
  const ofRetries = { lostRetries: 0, retrying: 0, deadLetters: 0 };
  const ofDeadlines = { stuck: 0, overdueRetries: 0, notRedelivered: 0 };
  const ofContents = { abandoned: 0, untraceable: 0, altered: 0, recalled: 0 };
  const groups = [{ group: 'CG_STOCK', delivered: acknowledged - unprocessed }];
  const topics = [{ topic: 'StockTopic', sent: acknowledged, acknowledged, groups, reportsProcessing: true }];
  return {
    ...ofSends,
    ...ofDeliveries,
    ...ofRetries,
    ...ofDeadlines,
    ...ofContents,
    dropped: unprocessed - displaced,
    reportsSends: true,
    topics,
    doubts: [],
  };
}
