import { ignoreUnlessLabBug } from '../../base/errors.ts';
import { until } from '../../base/waiting/until.ts';
import { timelineServer, type WatchedGroup, type WatchedServer } from '../assertions/group/watched-group.ts';
import { steadyPeriods } from '../judge/history/steady-periods.ts';
import { changedTopic } from './changes/changed-entries.ts';

/** A master that must first give up on a slave takes far longer to deliver a message. */
const deliveryMs = 3_000;

/**
 * Says why the group owes its clients nothing just now, or returns null if its master has stored and delivered a
 * message. Many scenarios end with a group that rightly refuses or withholds messages, and the checks of progress judge
 * whether it may.
 */
export async function whyClientsAreNotServed(group: WatchedGroup, master: WatchedServer): Promise<string | null> {
  const nowMs = Date.now();
  const period = steadyPeriods(group.observer.history, group.servers.map(timelineServer), nowMs).at(-1);
  const isSteady = period?.untilMs === nowMs && period.healthy.some(({ name }) => name === master.name);
  if (!isSteady || period.silent.some(({ role }) => role === 'namesrv')) return 'a fault lasts';
  if (group.permittedSinceMs === Infinity) return 'an operator withholds a permission';
  const delivers = await deliversMessage(group, master).catch(ignoreUnlessLabBug);
  return delivers === true ? null : 'the master does not accept and deliver messages';
}

async function deliversMessage({ name, observer }: WatchedGroup, { address }: WatchedServer): Promise<boolean> {
  const { operator } = observer;
  const topics = await operator.topicConfigs(address);
  // A new master may lack the audit's topic, but a broker has a topic with its own name. No check reads these queues.
  const queue = changedTopic in topics ? { topic: changedTopic, queueId: 0 } : { topic: name, queueId: 0 };
  const message = { body: Buffer.from('shows that the master serves') };
  const { outcome } = await operator.send(address, 'PG_serving', { ...queue, brokerName: name }, message);
  if (outcome.kind !== 'SEND_OK') return false;
  const end = () => operator.maxOffset(address, queue.topic, outcome.queueId);
  await until('a message is readable', end, (offset) => offset > outcome.queueOffset!, { deadlineMs: deliveryMs });
  return true;
}
