import type { Violation } from '../../judge/history/ledger.ts';
import { type ExpectedBroker, staleRouteEntries } from '../../judge/invariants/routes.ts';
import { ConditionFailure } from '../../../base/errors.ts';
import { until } from '../../../base/waiting/until.ts';
import { assertNoViolations } from '../../run/violations.ts';
import { isSettingTrue } from '../../../base/input/settings-file.ts';
import { topic as defaultTopic, type Trial } from '../../trial/trial.ts';
import type { ClusterServer } from '../../cluster/cluster-server.ts';

/**
 * Waits until no NameServer lists an exited broker, an old address or id, or a deleted topic. Returns the entries left
 * at the deadline.
 */
export async function staleRoutes(group: Trial, deletedTopics: readonly string[] = []): Promise<Violation[]> {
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
  assertNoViolations(await staleRoutes(trial), trial.options.evidenceFolder);
}

async function staleNow(trial: Trial, deletedTopics: readonly string[]): Promise<string[]> {
  const { observer, group } = trial;
  const topic = trial.hasTraffic ? trial.traffic.topic : defaultTopic;
  const replicas = trial.replicas;
  const [registries, routes, ids] = await Promise.all([
    observer.registries(),
    observer.routes(topic, group),
    Promise.all(replicas.map((server) => brokerIdOf(trial, server))),
  ]);
  const ownTopics = trial.cluster.groups.length === 1 ? [topic] : [];
  return registries.flatMap(({ namesrv, brokerAddrTable, clusterAddrTable, topics }) => {
    const brokers = replicas.map((server, i) => expectedOf(trial, server, namesrv.name, ids[i]!));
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
function expectedOf(group: Trial, server: ClusterServer, namesrv: string, id: number | null): ExpectedBroker {
  const { name, address, state } = server;
  const isPowerless = group.faults.has(server, 'power-loss');
  const isLinked = !group.cluster.brokenLinks.some(({ from, to }) => from === name && to === namesrv);
  const isAlive = state === 'running' || state === 'paused';
  return { name, address, isGone: isLinked && !isAlive && !isPowerless, brokerId: isLinked ? id : null };
}

/**
 * Returns the id that a broker reports, or null. Only a broker in controller mode reports its id, and only once it has
 * a role.
 */
async function brokerIdOf({ observer }: Trial, server: ClusterServer): Promise<number | null> {
  if (!server.isRunning || !isSettingTrue(server.currentSettings.enableControllerMode)) return null;
  const epochs = await observer.epochs(server.name).catch(() => null);
  return epochs === null || epochs.brokerId < 0 ? null : epochs.brokerId;
}
