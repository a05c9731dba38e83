import type { Operator } from '../../../../reference-impl/client/operator.ts';
import { refusalCode } from '../../../../reference-impl/client/refused.ts';
import { ResponseCode } from '../../../../reference-impl/remoting/codes.ts';
import { messageLedgerKey } from '../../judge/history/contents.ts';
import { type Delivery } from '../../judge/history/ledger.ts';
import type { PlannedServer } from '../../cluster/plan-servers.ts';
import { assertNoViolations } from '../../run/violations.ts';
import type { Trial } from '../../trial/trial.ts';
import { isSettingTrue } from '../../../base/input/settings-file.ts';
import { awaitListedAsMaster } from '../roles/masters.ts';
import { verifiableContents } from '../../traffic/lab-messages.ts';
import type { ClusterServer } from '../../cluster/cluster-server.ts';
import { defineCheck, lacksTrafficTopic, runCheck } from './check.ts';

/** Maximum number of messages that are looked up besides the first. */
const pollsMax = 40;

export const keyLookup = defineCheck({
  id: 'key-lookup',
  reportedAs: { check: 'index', id: 'key-lookup' },
  class: 'liveness',
  expects: 'messages are found by key',
  symptom: 'key lookups do not return their message',
  observe: lookUpKeys,
  violations: (lookups) => lookups.filter(({ isFound }) => !isFound),
});

/** Looks up the first message that still exists, and a sample of the others up to the newest. */
async function lookUpKeys(trial: Trial, master: ClusterServer) {
  const lacks = await lacksTrafficTopic(trial, master);
  if (lacks !== null) return lacks;
  if (!isSettingTrue(master.currentSettings.messageIndexEnable ?? true))
    return { skipped: 'the master keeps no index' };
  const { traffic, group, operator } = trial;
  const { address } = master;
  const queues = await operator.topicStats(address, traffic.topic);
  // Skip older messages that have been deleted.
  const isThere = ({ brokerName, queueId, queueOffset }: Delivery) =>
    brokerName === group &&
    queues.some(({ queue, minOffset }) => queue.queueId === queueId && minOffset <= queueOffset);
  const { deliveries } = traffic.ledger;
  const first = deliveries.find(isThere);
  const others = evenSample(deliveries.filter(isThere));
  // Query by the key that the first message shares with others only if no message has been deleted. A query returns at
  // most 64 messages, and deleted ones may count towards that limit.
  const isWhole = queues.every(({ minOffset }) => minOffset === 0);
  const queries = [
    ...(first === undefined ? [] : isWhole ? verifiableContents(first.key).keys.split(' ') : [first.key]).map(
      (key) => ({
        key,
        message: first!,
        endTimestamp: first!.readMs + 1,
      }),
    ),
    ...others.map((message) => ({ key: message.key, message, endTimestamp: Number.MAX_SAFE_INTEGER })),
  ];
  const lookups = [];
  for (const { key, message, endTimestamp } of queries) {
    const range = { topic: traffic.topic, maxNum: 64, beginTimestamp: 0, endTimestamp };
    const found = await operator.queryMessage(address, { ...range, key }).catch((thrown: unknown) => {
      if (refusalCode(thrown) === null) throw thrown;
      // A release 4 broker with ACLs refuses queries from newer clients, because they sign a different string.
      return refusalCode(thrown) === ResponseCode.QUERY_NOT_FOUND ? [] : null;
    });
    const isFound = found?.some((candidate) => messageLedgerKey(candidate) === message.key);
    // A full response for a shared key proves nothing. The index has times in whole seconds, so other messages of the
    // same burst can fill the response.
    const isCrowdedOut = key !== message.key && found?.length === range.maxNum;
    // Record a miss only if the message still exists, because the broker may have deleted its file meanwhile.
    if (isFound || (isFound === false && !isCrowdedOut && (await isStillAtOffset(operator, address, message))))
      lookups.push({ key, message: message.key, address, isFound });
  }
  return lookups.length > 0 ? lookups : { skipped: 'the master has no delivered message, or refuses the query' };
}

export async function assertLookupByKey(trial: Trial, server: PlannedServer): Promise<void> {
  await awaitListedAsMaster(trial, server);
  assertNoViolations(await runCheck(trial, keyLookup), trial.options.evidenceFolder);
}

/** An evenly spaced sample that includes the newest delivery. */
function evenSample(all: readonly Delivery[]): Delivery[] {
  const step = Math.ceil(all.length / pollsMax);
  return all.filter((_, i) => (all.length - 1 - i) % step === 0);
}

/** Whether the master still has this message at its offset. After a failover, the offset may hold another message. */
export async function isStillAtOffset(operator: Operator, address: string, message: Delivery): Promise<boolean> {
  const { topic, queueId, queueOffset } = message;
  const range = { topic, queueId, fromOffset: queueOffset, toOffset: queueOffset + 1 };
  for await (const [found] of operator.readQueue(address, range))
    if (found !== undefined) return found.queueOffset === queueOffset && messageLedgerKey(found) === message.key;
  return false;
}
