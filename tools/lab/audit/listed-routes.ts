import { type Violation, violationsFromRows } from '../judge/history/ledger.ts';
import { staleRoutes } from '../assertions/roles/stale-routes.ts';
import { ConditionFailure, Inconclusive } from '../../base/errors.ts';
import { until } from '../../base/waiting/until.ts';
import { isRunning, listedMasterOf, replicasOf, type WatchedGroup } from '../assertions/group/watched-group.ts';
import { changedTopicName, deletedTopic, metadataEntries } from './changes/changed-entries.ts';

export async function checkRoutes(group: WatchedGroup): Promise<Violation[]> {
  const [wrong, stale] = await Promise.all([wrongQueues(group), staleRoutes(group, await deletedTopics(group))]);
  return [...wrong, ...stale];
}

/**
 * Returns the deleted topics that must be absent from the routes. After a master change it returns none: a slave that
 * has not copied the deletion registers the topic again, which is not the NameServer's fault.
 */
async function deletedTopics(group: WatchedGroup): Promise<string[]> {
  const { history, operator } = group.observer;
  const masters = history.flatMap((event) =>
    event.kind === 'route' && event.group === group.name ? [event.master] : [],
  );
  if (new Set(masters.slice(masters.findIndex((name) => name !== null))).size > 1) return [];
  const running = replicasOf(group).filter(isRunning);
  const states = running.map(({ address }) => metadataEntries.deletedTopic.read(operator, address));
  const isDeleted = (await Promise.allSettled(states)).every(
    (settled) => settled.status === 'fulfilled' && settled.value === 'none',
  );
  return isDeleted ? [deletedTopic] : [];
}

async function wrongQueues(group: WatchedGroup): Promise<Violation[]> {
  const { observer } = group;
  const { address } = await listedMasterOf(group);
  const queues = (await observer.operator.topicConfigs(address))[changedTopicName]?.writeQueueNums;
  if (queues === undefined) return [];
  const look = async () => {
    const routes = await observer.routesOf(changedTopicName);
    return routes.flatMap(({ queueDatas, brokerDatas }) => {
      const told = queueDatas.find(({ brokerName }) => brokerName === group.name)?.writeQueueNums ?? 0;
      const addresses = brokerDatas.flatMap(({ brokerAddrs }) => [...brokerAddrs].map(([, broker]) => broker));
      const isTwice = new Set(addresses).size < addresses.length;
      return told === queues && !isTwice ? [] : [{ told, master: queues, brokers: addresses }];
    });
  };
  let wrong: Awaited<ReturnType<typeof look>> = [];
  try {
    await until(
      'the routes are correct',
      async () => (wrong = await look()),
      (found) => found.length === 0,
      { deadlineMs: group.deadlines.switch },
    );
    return [];
  } catch (thrown) {
    // A route still wrong at the deadline is a violation even on a busy machine. If no NameServer responded, rethrow:
    // the error says why.
    if (!(thrown instanceof ConditionFailure || thrown instanceof Inconclusive) || wrong.length === 0) throw thrown;
    const what = "NameServers report queues that differ from the master's, or list a broker twice";
    return violationsFromRows('routes', wrong, what);
  }
}
