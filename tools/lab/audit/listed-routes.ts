import { type Violation } from '../judge/history/ledger.ts';
import { staleRoutes } from '../assertions/roles/stale-routes.ts';
import { deletedTopic } from '../assertions/metadata/records/seeded-changes.ts';
import type { Trial } from '../trial/trial.ts';

export async function checkStaleRoutes(group: Trial): Promise<Violation[]> {
  return await staleRoutes(group, await deletedTopics(group));
}

/**
 * Returns the deleted topics that must be absent from the routes. After a master change it returns none: a slave that
 * has not copied the deletion registers the topic again, which is not the NameServer's fault.
 */
async function deletedTopics(group: Trial): Promise<string[]> {
  const { history, operator } = group.observer;
  const masters = history.flatMap((event) =>
    event.kind === 'route' && event.group === group.group ? [event.master] : [],
  );
  if (new Set(masters.slice(masters.findIndex((name) => name !== null))).size > 1) return [];
  const running = group.replicas.filter(({ isRunning }) => isRunning);
  const states = running.map(({ address }) => operator.topicConfigs(address));
  const isDeleted = (await Promise.allSettled(states)).every(
    (settled) => settled.status === 'fulfilled' && !(deletedTopic in settled.value),
  );
  return isDeleted ? [deletedTopic] : [];
}
