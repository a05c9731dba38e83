import { TOOLS_CONSUMER } from '../../../reference-impl/client/pull.ts';
import { messageLedgerKey } from '../judge/history/contents.ts';
import { type Violation, violationsFromRows } from '../judge/history/ledger.ts';
import type { WatchedGroup } from '../assertions/group/watched-group.ts';
import { hadClockJump } from './clock-jump.ts';

/** Only the newest deliveries are checked, to save time. */
const lookedAtMost = 3;

/**
 * Checks that searching a queue for a message's store time does not return a later offset. A reset of consumer offsets
 * by time would then skip the message.
 */
export async function checkLookupByTime({ observer, traffic }: WatchedGroup, address: string): Promise<Violation[]> {
  const { operator } = observer;
  // Skip the check after a clock jump, because the lookup is a binary search, which needs ascending store times.
  if (traffic === null || hadClockJump(observer.history)) return [];
  const given = traffic.ledger.deliveries.filter((row) => row.address === address).slice(-lookedAtMost);
  const missed = await Promise.all(
    given.map(async ({ topic, queueId, queueOffset, key }) => {
      const place = { consumerGroup: TOOLS_CONSUMER, topic, queueId, queueOffset, maxMsgNums: 1 };
      const [message] = (await operator.pull(address, { ...place, suspendTimeoutMillis: 0 })).messages;
      if (message === undefined || messageLedgerKey(message) !== key) return [];
      const { storeTimestamp } = message;
      const found = await operator.searchOffset(address, topic, queueId, storeTimestamp);
      return found > queueOffset ? [{ key, queueId, queueOffset, storeTimestamp, found }] : [];
    }),
  );
  const text = 'messages are skipped by a search for their store time';
  return violationsFromRows('index', missed.flat(), text, { id: 'time-lookup' });
}
