import { totalmem } from 'node:os';
import { ResponseCode } from '../../remoting/codes.ts';
import { pullMessage } from '../../remoting/commands/consume/pull-message.ts';
import { encodeHeader } from '../../remoting/header.ts';
import type { ResponseInit } from '../../remoting/types.ts';
import type { GetMessageResult, GetMessageStatus } from '../../store/types.ts';
import { type Broker, isSlave } from '../broker.ts';
import type { ValidatedPull } from './pull-checks.ts';
import type { PullRequest } from './pull-request.ts';

/** The result of a pull: from the store, or from a server-side offset reset. */
export type PullResult = Omit<GetMessageResult, 'status'> & { readonly status: GetMessageStatus | 'OFFSET_RESET' };

export function pullResponse(
  broker: Broker,
  pull: PullRequest,
  grant: ValidatedPull,
  result: PullResult,
): ResponseInit {
  const release = broker.release;
  const slow = result.suggestPullingFromSlave && broker.config.slaveReadEnable;
  const suggestWhichBrokerId = slow ? grant.group.whichBrokerWhenConsumeSlowly : grant.group.brokerId;
  const redirected = release === 'new' && broker.role.brokerId !== 0 && !slow && !broker.acting.isActing;
  const code = pullCode(broker, pull, result.status);
  const extFields = encodeHeader(pullMessage.response, {
    suggestWhichBrokerId: redirected || !broker.config.slaveReadEnable ? 0 : suggestWhichBrokerId,
    nextBeginOffset: nextOffset(broker, pull, result),
    minOffset: result.minOffset,
    maxOffset: result.maxOffset,
    topicSysFlag: release === 'new' ? grant.topic.topicSysFlag : null,
    groupSysFlag: release === 'new' ? grant.group.groupSysFlag : null,
  });
  return {
    // If a slave that redirects the consumer has found no messages, make the consumer retry on the master at once.
    code: redirected && result.status !== 'FOUND' ? ResponseCode.PULL_RETRY_IMMEDIATELY : code,
    // Report a missing queue as empty, like Apache RocketMQ, which creates a queue on first access.
    remark: result.status === 'NO_MATCHED_LOGIC_QUEUE' ? 'NO_MESSAGE_IN_QUEUE' : result.status,
    extFields,
    bodyParts: result.status === 'FOUND' ? bodyParts(result.records) : null,
  };
}

const pullCodes: Readonly<Partial<Record<PullResult['status'], ResponseCode>>> = {
  FOUND: ResponseCode.SUCCESS,
  NO_MATCHED_MESSAGE: ResponseCode.PULL_RETRY_IMMEDIATELY,
  MESSAGE_WAS_REMOVING: ResponseCode.PULL_RETRY_IMMEDIATELY,
  OFFSET_OVERFLOW_ONE: ResponseCode.PULL_NOT_FOUND,
  OFFSET_FOUND_NULL: ResponseCode.PULL_NOT_FOUND,
};

function pullCode(broker: Broker, pull: PullRequest, status: PullResult['status']): ResponseCode {
  const code = pullCodes[status];
  if (code !== undefined) return code;
  const empty = status === 'NO_MATCHED_LOGIC_QUEUE' || status === 'NO_MESSAGE_IN_QUEUE';
  if (empty && pull.queueOffset === 0) return ResponseCode.PULL_NOT_FOUND;
  return correctsOffsets(broker) ? ResponseCode.PULL_OFFSET_MOVED : ResponseCode.PULL_RETRY_IMMEDIATELY;
}

/** Statuses that mean the offset is outside the queue. */
const offsetOutOfRangeStatuses: ReadonlySet<PullResult['status']> = new Set([
  'NO_MATCHED_LOGIC_QUEUE',
  'NO_MESSAGE_IN_QUEUE',
  'OFFSET_TOO_SMALL',
  'OFFSET_OVERFLOW_BADLY',
]);

function nextOffset(broker: Broker, { queueOffset }: PullRequest, { status, nextBeginOffset }: PullResult): number {
  return offsetOutOfRangeStatuses.has(status) && !correctsOffsets(broker) ? queueOffset : nextBeginOffset;
}

/**
 * Whether this broker corrects a pull offset that is outside the queue. By default a slave does not, because the
 * missing messages may still be replicating.
 */
function correctsOffsets(broker: Broker): boolean {
  return !isSlave(broker) || broker.config.offsetCheckInSlave;
}

/** Whether a record is close enough to the end of the log for Apache RocketMQ to assume that it is in memory. */
export function isAssumedInMemory(broker: Broker, physicalOffset: number): boolean {
  const memory = totalmem() * (broker.config.accessMessageInMemoryMaxRatio / 100);
  return broker.store.maxPhyOffset - physicalOffset <= memory;
}

/** Concatenates records, without copying if they are already adjacent in memory. */
export function joinRecords(records: readonly Buffer[]): Buffer {
  const parts = bodyParts(records);
  return parts.length === 1 ? parts[0]! : Buffer.concat(parts);
}

/** Returns the records as a single buffer view if they are adjacent in memory, or else unchanged. */
function bodyParts(records: readonly Buffer[]): readonly Buffer[] {
  const first = records[0]!;
  let end = first.byteOffset;
  for (const record of records) {
    if (record.buffer !== first.buffer || record.byteOffset !== end) return records;
    end += record.length;
  }
  return [Buffer.from(first.buffer, first.byteOffset, end - first.byteOffset)];
}
