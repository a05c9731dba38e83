import { TOOLS_CONSUMER } from '../../../../reference-impl/client/pull.ts';
import { messageLedgerKey } from '../../judge/history/contents.ts';
import { type Delivery } from '../../judge/history/ledger.ts';
import type { Operator } from '../../../../reference-impl/client/operator.ts';
import { defineCheck, lacksTrafficTopic } from './check.ts';
import { hadClockJump } from '../../judge/history/clock-jump.ts';

/** Only the newest deliveries are checked, to save time. */
const lookedAtMost = 3;

/** A search that returns a later offset makes a reset of consumer offsets by time skip the message. */
export const timeLookup = defineCheck({
  id: 'time-lookup',
  reportedAs: { check: 'index', id: 'time-lookup' },
  class: 'liveness',
  expects: 'messages are found by store time',
  symptom: 'messages are skipped by a search for their store time',
  async observe(trial, master) {
    // The lookup is a binary search, which needs ascending store times.
    if (hadClockJump(trial.observer.history)) return { skipped: 'a clock has jumped' };
    const lacks = await lacksTrafficTopic(trial, master);
    if (lacks !== null) return lacks;
    const given = trial.traffic.ledger.deliveries.filter((row) => row.address === master.address).slice(-lookedAtMost);
    const lookups = (await Promise.all(given.map((row) => lookUpTime(trial.operator, row)))).flat();
    return lookups.length > 0 ? lookups : { skipped: 'the master has delivered no message that it still has' };
  },
  violations: (lookups) => lookups.filter(({ found, queueOffset }) => found > queueOffset),
  fields: (lookups) => ({
    storeTimes: [...new Set(lookups.map(({ storeTimes }) => orderOf(storeTimes)))].sort().join(),
  }),
});

async function lookUpTime(operator: Operator, { address, topic, queueId, queueOffset, key }: Delivery) {
  const place = { consumerGroup: TOOLS_CONSUMER, topic, queueId, queueOffset, maxMsgNums: 32 };
  const { messages } = await operator.pull(address, { ...place, suspendTimeoutMillis: 0 });
  if (messages[0] === undefined || messageLedgerKey(messages[0]) !== key) return [];
  const found = await operator.searchOffset(address, topic, queueId, messages[0].storeTimestamp);
  // The times from the message up to the one that was found show why it was skipped.
  const storeTimes = messages.slice(0, Math.max(1, found - queueOffset + 1)).map((message) => message.storeTimestamp);
  return [{ key, queueId, queueOffset, found, storeTimes }];
}

function orderOf([first, ...later]: readonly number[]): 'descending' | 'equal' | 'ascending' {
  if (later.some((ms) => ms < first!)) return 'descending';
  return later.length > 0 && later.every((ms) => ms === first) ? 'equal' : 'ascending';
}
