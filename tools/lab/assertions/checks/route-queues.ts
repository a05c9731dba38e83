import { changedTopicName } from './changed-topic.ts';
import { defineCheck, lastPoll } from './check.ts';

interface Route {
  /** The number of writable queues in the route, and on the master. */
  readonly told: number;
  readonly master: number;
  readonly brokers: readonly string[];
}

export const routeQueues = defineCheck<Route>({
  id: 'route-queues',
  reportedAs: { check: 'routes' },
  class: 'liveness',
  expects: "routes list the master's queues",
  symptom: "NameServers report queues that differ from the master's, or list a broker twice",
  async observe({ observer, operator, group, deadlines }, { address }) {
    const master = (await operator.topicConfigs(address))[changedTopicName]?.writeQueueNums;
    if (master === undefined) return { skipped: "the master lacks the audit's topic" };
    const look = async () =>
      (await observer.routesOf(changedTopicName)).map(({ queueDatas, brokerDatas }) => ({
        told: queueDatas.find(({ brokerName }) => brokerName === group)?.writeQueueNums ?? 0,
        master,
        brokers: brokerDatas.flatMap(({ brokerAddrs }) => [...brokerAddrs.values()]),
      }));
    return await lastPoll('the routes are correct', look, wrong, deadlines.switch);
  },
  violations: wrong,
});

function wrong(routes: readonly Route[]): Route[] {
  return routes.filter(({ told, master, brokers }) => told !== master || new Set(brokers).size < brokers.length);
}
