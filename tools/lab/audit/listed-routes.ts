import { type Violation } from '../judge/history/ledger.ts';
import { staleRoutes } from '../assertions/roles/stale-routes.ts';
import { deletedTopic, metadataEntries } from './changes/changed-entries.ts';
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
  const states = running.map(({ address }) => metadataEntries.deletedTopic.read(operator, address));
  const isDeleted = (await Promise.allSettled(states)).every(
    (settled) => settled.status === 'fulfilled' && settled.value === 'none',
  );
  return isDeleted ? [deletedTopic] : [];
}
