import { lookBackMs } from '../../../broker/timer/files/timer-files.ts';
import { decodeProperties } from '../../../message/properties.ts';
import { HALF_TOPIC, OP_HALF_TOPIC } from '../../../message/transaction-topics.ts';
import type { MessageToStore } from '../../../message/types.ts';
import { RequestCode } from '../../../remoting/codes.ts';
import type { AppendResult, MessageStore } from '../../../store/types.ts';
import { type ReplicaDefect, withOverrides } from '../defect.ts';

const clockAheadMs = 1500;
/**
 * How far the SKIPS_SLOTS defect moves a slave's timer checkpoint ahead. A new master rescans the last `lookBackMs` of
 * the timer wheel, so a smaller lead would not skip any slot.
 */
const marksAheadMs = BigInt(lookBackMs + 3000);

export const applicationDefects = {
  /**
   * Defect: a new master does not check which timer messages the previous master has delivered, so it delivers them
   * again.
   */
  DELIVERS_AGAIN: {
    served: (store) =>
      withOverrides(store, {
        offsetByTime: () => (topic: string, queueId: number) => store.maxOffsetInQueue(topic, queueId),
      }),
  },
  DELIVERS_EARLY: { clock: (clock) => ({ ...clock, nowMs: () => clock.nowMs() + clockAheadMs }) },
  /**
   * Defect: a slave's timer checkpoint runs ahead of the master's. After promotion, the slave skips timer slots whose
   * messages were never delivered.
   */
  SKIPS_SLOTS: {
    servedClient: (client) => ({
      ...client,
      invoke: async (address, request, timeoutMs) => {
        const answer = await client.invoke(address, request, timeoutMs);
        const { body } = answer;
        if (request.code !== RequestCode.GET_TIMER_CHECK_POINT || body === null) return answer;
        body.writeBigInt64BE(body.readBigInt64BE(0) + marksAheadMs, 0);
        return answer;
      },
    }),
  },
  SHOWS_HALF_MESSAGES: {
    served: (store) =>
      withOverrides(store, {
        append: () => (message: MessageToStore) =>
          store.append(message.topic === HALF_TOPIC ? { ...message, topic: realTopic(message) } : message),
      }),
  },
  NEVER_ASKS_PRODUCERS: { config: { transactionCheckInterval: 1_000_000 } },
  /** Defect: a new master cannot tell which transactions are already committed or rolled back. */
  FORGETS_DECISIONS: {
    served: (store) =>
      withOverrides(
        droppingMessages(store, ({ topic }) => topic === OP_HALF_TOPIC),
        { queryByKey: () => () => [] },
      ),
  },
  /** Defect: POP checkpoints are not stored, so a message is lost if its consumer dies. */
  FORGETS_CHECK_POINTS: { served: (store) => droppingMessages(store, (message) => tagOf(message) === 'ck') },
  FORGETS_ACKNOWLEDGEMENTS: { served: (store) => droppingMessages(store, (message) => tagOf(message) === 'ack') },
} as const satisfies Record<string, ReplicaDefect>;

/** Wraps a store so that it reports success for matching messages without storing them. */
function droppingMessages(store: MessageStore, isForgotten: (message: MessageToStore) => boolean): MessageStore {
  const stored = (): AppendResult => {
    const { maxPhyOffset } = store;
    return { physicalOffset: maxPhyOffset, endOffset: maxPhyOffset, size: 0, queueOffset: 0, storeTimestamp: 1 };
  };
  return withOverrides(store, {
    append: () => (message: MessageToStore) => (isForgotten(message) ? stored() : store.append(message)),
  });
}

function tagOf({ properties }: MessageToStore): string | undefined {
  return decodeProperties(properties).get('TAGS');
}

function realTopic({ properties }: MessageToStore): string {
  return decodeProperties(properties).get('REAL_TOPIC')!;
}
