import type { Violation } from '../../judge/history/ledger.ts';
import { type ExpectedBroker, staleEntries } from '../../judge/invariants/routes.ts';
import type { PlannedServer } from '../../cluster/plan-servers.ts';
import { ConditionFailure } from '../../../base/errors.ts';
import { until } from '../../../base/waiting/until.ts';
import { assertNoViolations } from '../../run/violations.ts';
import { isOn } from '../../../base/input/settings-file.ts';
import { topic, type Trial } from '../../trial/trial.ts';

/**
 * Waits until no NameServer lists an exited broker, an old address or id, or a deleted topic. Returns the entries left
 * at the deadline.
 */
export async function staleRoutes(trial: Trial, deletedTopics: readonly string[] = []): Promise<Violation[]> {
  if (trial.cluster.running('namesrv').length === 0) return [];
  let stale: string[] = [];
  const poll = async () => (stale = await staleNow(trial, deletedTopics));
  try {
    await until('NameServers drop stale entries', poll, (found) => found.length === 0, trial.within('switch'));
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
  const { cluster, group, replicas, options } = trial;
  const [registries, routes, ids] = await Promise.all([
    cluster.observer.registries(),
    trial.routes(),
    Promise.all(replicas.map((server) => brokerIdOf(trial, server))),
  ]);
  const ownTopics = options.topology.brokers.length === 1 ? [topic] : [];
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
    return staleEntries(listed, { group, brokers, ownTopics, deletedTopics });
  });
}

/** Over a broken link a NameServer learns neither of a new id nor of a closed connection, and a host without power closes none. */
function expectedOf({ cluster }: Trial, server: PlannedServer, namesrv: string, id: number | null): ExpectedBroker {
  const { name } = server;
  const isLinked = cluster.links.every(({ from, to, fault }) => from !== name || to !== namesrv || fault === 'none');
  const isAlive = ['running', 'paused'].includes(cluster.process(name).state);
  return {
    name,
    address: cluster.addressOf(server),
    isGone: isLinked && !isAlive && !cluster.faults.has(server, 'power-loss'),
    brokerId: isLinked ? id : null,
  };
}

/** Only a broker in controller mode reports its id, and only once it has a role. */
async function brokerIdOf({ cluster }: Trial, server: PlannedServer): Promise<number | null> {
  const isRunning = cluster.process(server.name).state === 'running';
  if (!isRunning || !isOn(cluster.configOf(server).enableControllerMode)) return null;
  const epochs = await cluster.observer.epochs(server.name).catch(() => null);
  return epochs === null || epochs.brokerId < 0 ? null : epochs.brokerId;
}
