import { ignoreUnlessLabBug } from '../../base/errors.ts';
import { until } from '../../base/waiting/until.ts';
import { steadyPeriods } from '../judge/history/steady-periods.ts';
import type { ClusterServer } from '../cluster/cluster-server.ts';
import type { Trial } from '../trial/trial.ts';
import { changedTopicName } from '../assertions/checks/changed-topic.ts';
import { toTimelineServer } from '../assertions/group/group-evidence.ts';

/**
 * How long a healthy master may take to make a message readable. A master that must first time out an unresponsive
 * slave takes far longer.
 */
const deliveryMs = 3_000;

/**
 * Returns the reason why the group cannot be expected to serve clients at present, or null if its master has just
 * stored and delivered a test message. Many scenarios end with a group that correctly refuses or withholds messages.
 * The separate progress checks decide whether that is allowed.
 */
export async function whyClientsAreNotServed(group: Trial, master: ClusterServer): Promise<string | null> {
  const nowMs = Date.now();
  const period = steadyPeriods(group.observer.history, group.servers.map(toTimelineServer), nowMs).at(-1);
  const isSteady = period?.untilMs === nowMs && period.healthy.some(({ name }) => name === master.name);
  if (!isSteady || period.silent.some(({ role }) => role === 'namesrv')) return 'a fault lasts';
  if (group.permittedSinceMs === Infinity) return 'an operator withholds a permission';
  const delivers = await deliversMessage(group, master).catch(ignoreUnlessLabBug);
  return delivers === true ? null : 'the master does not accept and deliver messages';
}

async function deliversMessage({ group: name, observer }: Trial, { address }: ClusterServer): Promise<boolean> {
  const { operator } = observer;
  const topics = await operator.topicConfigs(address);
  // A new master may lack the audit's topic. In that case use the topic that every broker has under its own name. No
  // check reads either queue.
  const queue = changedTopicName in topics ? { topic: changedTopicName, queueId: 0 } : { topic: name, queueId: 0 };
  const message = { body: Buffer.from('shows that the master serves') };
  const { outcome } = await operator.send(address, 'PG_serving', { ...queue, brokerName: name }, message);
  if (outcome.kind !== 'SEND_OK') return false;
  const end = () => operator.maxOffset(address, queue.topic, outcome.queueId);
  await until('a message is readable', end, (offset) => offset > outcome.queueOffset!, { deadlineMs: deliveryMs });
  return true;
}
