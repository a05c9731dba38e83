import { type Violation, violationsOf } from '../judge/history/ledger.ts';
import { staleRoutes } from '../assertions/roles/stale-routes.ts';
import { ConditionFailure, Inconclusive } from '../../base/errors.ts';
import { until } from '../../base/waiting/until.ts';
import type { Trial } from '../trial/trial.ts';
import { changedTopic, deletedTopic, metadataEntries } from './changes/changed-entries.ts';

export async function wrongRoutes(trial: Trial): Promise<Violation[]> {
  const [wrong, stale] = await Promise.all([wrongQueues(trial), staleRoutes(trial, await deletedTopics(trial))]);
  return [...wrong, ...stale];
}

/**
 * The topics that must be absent from routes. None after a master change: a slave that has not copied the deletion
 * registers the topic again, which is not the NameServer's fault.
 */
async function deletedTopics({ cluster, operator, group, running }: Trial): Promise<string[]> {
  const masters = cluster.observer.history.flatMap((one) =>
    one.kind === 'route' && one.group === group ? [one.master] : [],
  );
  if (new Set(masters.slice(masters.findIndex((name) => name !== null))).size > 1) return [];
  const states = running.map((server) => metadataEntries.deletedTopic.read(operator, cluster.addressOf(server)));
  const isDeleted = (await Promise.allSettled(states)).every(
    (one) => one.status === 'fulfilled' && one.value === 'none',
  );
  return isDeleted ? [deletedTopic] : [];
}

async function wrongQueues(trial: Trial): Promise<Violation[]> {
  const { group, operator, cluster } = trial;
  const { address } = await trial.listedMaster();
  const queues = (await operator.topicConfigs(address))[changedTopic]?.writeQueueNums;
  if (queues === undefined) return [];
  const look = async () => {
    const routes = await cluster.observer.routesOf(changedTopic);
    return routes.flatMap(({ queueDatas, brokerDatas }) => {
      const told = queueDatas.find(({ brokerName }) => brokerName === group)?.writeQueueNums ?? 0;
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
      trial.within('switch'),
    );
    return [];
  } catch (thrown) {
    // A route still wrong at the deadline is a violation even on a busy machine. If no NameServer responded, rethrow:
    // the error says why.
    if (!(thrown instanceof ConditionFailure || thrown instanceof Inconclusive) || wrong.length === 0) throw thrown;
    const what = "NameServers report queues that differ from the master's, or list a broker twice";
    return violationsOf('routes', wrong, what);
  }
}
