import type { Violation } from '../../judge/history/ledger.ts';
import { type ExpectedBroker, staleRouteEntries } from '../../judge/invariants/routes.ts';
import { watchedGroup } from '../group/group-check.ts';
import {
  currentSettings,
  isRunning,
  replicasOf,
  type WatchedGroup,
  type WatchedServer,
} from '../group/watched-group.ts';
import { ConditionFailure } from '../../../base/errors.ts';
import { until } from '../../../base/waiting/until.ts';
import { assertNoViolations } from '../../run/violations.ts';
import { isSettingTrue } from '../../../base/input/settings-file.ts';
import { topic as defaultTopic, type Trial } from '../../trial/trial.ts';

/**
 * Waits until no NameServer lists an exited broker, an old address or id, or a deleted topic. Returns the entries left
 * at the deadline.
 */
export async function staleRoutes(group: WatchedGroup, deletedTopics: readonly string[] = []): Promise<Violation[]> {
  if (group.observer.running('namesrv').length === 0) return [];
  let stale: string[] = [];
  const poll = async () => (stale = await staleNow(group, deletedTopics));
  try {
    await until('NameServers drop stale entries', poll, (found) => found.length === 0, {
      deadlineMs: group.deadlines.switch,
    });
    return [];
  } catch (thrown) {
    if (!(thrown instanceof ConditionFailure) || stale.length === 0) throw thrown;
    return stale.map((text) => ({ check: 'stale-routes', text, rows: [] }));
  }
}

export async function assertNoStaleRoutes(trial: Trial): Promise<void> {
  assertNoViolations(await staleRoutes(watchedGroup(trial)), trial.options.evidenceFolder);
}

async function staleNow(watched: WatchedGroup, deletedTopics: readonly string[]): Promise<string[]> {
  const { observer, name: group } = watched;
  const topic = watched.traffic?.topic ?? defaultTopic;
  const replicas = replicasOf(watched);
  const [registries, routes, ids] = await Promise.all([
    observer.registries(),
    observer.routes(topic, group),
    Promise.all(replicas.map((server) => brokerIdOf(watched, server))),
  ]);
  const ownTopics = watched.isOnlyGroup ? [topic] : [];
  return registries.flatMap(({ namesrv, brokerAddrTable, clusterAddrTable, topics }) => {
    const brokers = replicas.map((server, i) => expectedOf(watched, server, namesrv.name, ids[i]!));
    const route = routes.find((view) => view.namesrv === namesrv.address);
    const listed = {
      namesrv: namesrv.name,
      brokerAddrs: [...(brokerAddrTable.get(group)?.brokerAddrs ?? [])],
      routed: [route?.master ?? [], route?.slaves ?? []].flat(),
      isInCluster: [...clusterAddrTable.values()].some((names) => [...names].includes(group)),
      topics,
    };
    return staleRouteEntries(listed, { group, brokers, ownTopics, deletedTopics });
  });
}

/**
 * Returns what a NameServer should know about a broker. If their link is broken, the NameServer learns neither of a new
 * id nor of a closed connection. A host without power closes no connections, so its broker need not be gone from the
 * routes.
 */
function expectedOf(group: WatchedGroup, server: WatchedServer, namesrv: string, id: number | null): ExpectedBroker {
  const { name, address, state, isPowerless = false } = server;
  const isLinked = !group.brokenLinks.some(({ from, to }) => from === name && to === namesrv);
  const isAlive = state === 'running' || state === 'paused';
  return { name, address, isGone: isLinked && !isAlive && !isPowerless, brokerId: isLinked ? id : null };
}

/**
 * Returns the id that a broker reports, or null. Only a broker in controller mode reports its id, and only once it has
 * a role.
 */
async function brokerIdOf({ observer }: WatchedGroup, server: WatchedServer): Promise<number | null> {
  if (!isRunning(server) || !isSettingTrue(currentSettings(server).enableControllerMode)) return null;
  const epochs = await observer.epochs(server.name).catch(() => null);
  return epochs === null || epochs.brokerId < 0 ? null : epochs.brokerId;
}
