import { RequestCode } from '../remoting/codes.ts';
import { invokeBrokerToResetOffset } from '../remoting/commands/offsets/invoke-broker-to-reset-offset.ts';
import { searchOffsetByTimestamp } from '../remoting/commands/offsets/search-offset-by-timestamp.ts';
import { updateConsumerOffset } from '../remoting/commands/offsets/update-consumer-offset.ts';
import { objectKeyEntries } from '../base/fastjson.ts';
import { required } from '../remoting/header.ts';
import type { RemotingClient } from '../remoting/types.ts';
import { commandWithoutFields, callCommand, parseJsonBody } from './call.ts';
import type { MessageQueue } from './queues.ts';

const getAllConsumerOffset = commandWithoutFields(RequestCode.GET_ALL_CONSUMER_OFFSET);

/** Offsets of all groups by `<topic>@<group>`, then by queue. */
export type ConsumerOffsets = Readonly<Record<string, Readonly<Record<number, number>> | undefined>>;

export interface GroupOffset {
  readonly topic: string;
  readonly consumerGroup: string;
  readonly queueId: number;
  readonly offset: number;
}

export interface ResetRequest {
  readonly topic: string;
  readonly group: string;
  /** The time to reset to, as a store time in ms since the epoch, or -1 for the end of the queue. */
  readonly timestamp: number;
  /** If false, offsets only move backwards. */
  readonly isForce: boolean;
  /** The queue to reset, or -1 for all queues. A 4.9 broker ignores this field and resets all queues. */
  readonly queueId?: number;
  /** The offset to reset to, or -1 to reset by timestamp. */
  readonly offset?: number;
}

export interface ResetOffset {
  readonly queue: MessageQueue;
  readonly offset: number;
}

/** Requests to one broker about consumer offsets. Each throws `RefusedError` if the broker refuses. */
export interface OffsetCalls {
  /** The first offset stored at or after a time (ms since the epoch). */
  searchOffset(address: string, topic: string, queueId: number, timestamp: number): Promise<number>;
  consumerOffsets(address: string): Promise<ConsumerOffsets>;
  commitOffset(address: string, place: GroupOffset): Promise<void>;
  /** Resets a group's offsets, and returns the new ones. */
  resetOffset(address: string, request: ResetRequest): Promise<readonly ResetOffset[]>;
}

export function createOffsetCalls(remoting: RemotingClient): OffsetCalls {
  return {
    async searchOffset(address, topic, queueId, timestamp) {
      const { header } = await callCommand(remoting, address, searchOffsetByTimestamp, { topic, queueId, timestamp });
      return required(header.offset, 'offset');
    },
    async consumerOffsets(address) {
      const { body } = await callCommand(remoting, address, getAllConsumerOffset, {});
      return (parseJsonBody(body) as { offsetTable: ConsumerOffsets }).offsetTable;
    },
    async commitOffset(address, { topic, consumerGroup, queueId, offset }) {
      await callCommand(remoting, address, updateConsumerOffset, {
        topic,
        consumerGroup,
        queueId,
        commitOffset: offset,
      });
    },
    async resetOffset(address, request) {
      const { body } = await callCommand(remoting, address, invokeBrokerToResetOffset, request);
      const { offsetTable } = (parseJsonBody(body) ?? {}) as { offsetTable?: Readonly<Record<string, number>> };
      return objectKeyEntries(offsetTable ?? {}).map(([queue, offset]) => ({ queue: queue as MessageQueue, offset }));
    },
  };
}
