// Defines the harmful states and the goal of an upgrade, using only the model. A hazard is allowed if it also occurs
// when the plan's steps are run in order, such as a planned outage. All other hazards are forbidden.
import { ModelCluster } from './cluster.fixture.ts';
import type { ModelServer } from './server.fixture.ts';
import { nameOf, type SimulatedSite } from './sites.fixture.ts';

export const shorterLog = 'enters controller mode with a shorter log';

/** The harmful states that the cluster is in. A server that is starting counts as running. */
export function hazardsOf(cluster: ModelCluster): string[] {
  const running = cluster.servers.filter(({ process }) => process !== null);
  const hazards = [
    ...(running.some(({ role }) => role === 'namesrv') ? [] : ['no NameServer runs']),
    ...(cluster.records.size === 0 || cluster.hasQuorum(running) ? [] : ['the controllers have no majority']),
  ];
  const closed: string[] = [];
  for (const [group, all] of cluster.groups) {
    const replicas = all.filter(({ process }) => process !== null);
    const masters = replicas.filter(({ process }) => process!.role === 'master');
    const canLead = masters.length > 0 || canElect(cluster, group, replicas);
    if (masters.length > 1) hazards.push(`${group} has two masters`);
    if (!canLead) hazards.push(`${group} has no replica that can be master`);
    if (replicas.length === 0) hazards.push(`${group} cannot be read`);
    if (!canLead || (masters.length > 0 && !masters.some(({ isWritable }) => isWritable))) closed.push(group);
    const longest = Math.max(...all.map(({ store }) => store.epochStart ?? store.log.length));
    const isShort = ({ process, store }: ModelServer) =>
      process!.mode === 'elected' && store.epochStart === null && store.log.length > 0 && store.log.length < longest;
    if (replicas.some(isShort)) hazards.push(`a replica of ${group} ${shorterLog}`);
  }
  return closed.length > 1 ? [...hazards, 'several groups refuse writes'] : hazards;
}

function canElect(cluster: ModelCluster, group: string, running: readonly ModelServer[]): boolean {
  const inMode = (mode: string) => running.filter(({ process }) => process!.mode === mode);
  if (inMode('dledger').length * 2 > cluster.groups.get(group)!.length) return true;
  const record = cluster.records.get(group);
  return !cluster.isLeaderless && inMode('elected').some((replica) => record?.inSync.has(replica) ?? true);
}

/**
 * Returns the acknowledged messages that are missing from their master's log or, if there is no master, from every
 * store. If the plan waits for consumers to drain a group, consumed messages may be missing.
 */
export function lostMessages(cluster: ModelCluster, { script }: SimulatedSite): number[] {
  const isDrained = script.some(({ action }) => action.verb === 'wait' && action.of === 'drained');
  const kept = new Set(isDrained ? cluster.consumed : []);
  for (const [group, replicas] of cluster.groups) {
    const masters = cluster.mastersOf(group);
    for (const { store } of masters.length > 0 ? masters : replicas) for (const id of store.log) kept.add(id);
  }
  return [...cluster.acknowledged.keys()].filter((id) => !kept.has(id));
}

/** Describes each server: its files, its process, and whether it has its master's log. */
export function stateOf(cluster: ModelCluster): string[] {
  const text = (settings: ReadonlyMap<string, string>) =>
    [...settings]
      .filter(([key]) => key !== 'brokerPermission')
      .map((pair) => pair.join('='))
      .sort()
      .join(' ');
  return cluster.servers.map((server) => {
    const { name, group, installed, file, process, store, isWritable } = server;
    const master = group === null ? undefined : cluster.mastersOf(group)[0];
    const log =
      master === undefined ? 'no master' : master.store.log.length === store.log.length ? 'in sync' : 'behind';
    const runs =
      process === null ? 'stopped' : `runs ${process.release}, ${isWritable ? 'writable' : 'read-only'}, ${log}`;
    // A key that the last step removes from the file stays in effect, unless the server happens to restart.
    const live = process === null ? '' : text(new Map([...process.settings].filter(([key]) => file.has(key))));
    return `${name}: ${runs}; has ${installed}; file: ${text(file)}; in effect: ${live}`;
  });
}

export interface Reference {
  readonly allowed: ReadonlySet<string>;
  readonly before: readonly string[];
  readonly after: readonly string[];
  /** The plan itself loses messages. */
  readonly losesMessages: boolean;
}

/** Long enough for any election, registration and replication of the model. */
export const settlingTicks = 7;

/** Runs the steps of a plan in order, without `follow`. */
export function referenceOf(site: SimulatedSite): Reference {
  const cluster = new ModelCluster(site);
  const before = stateOf(cluster);
  const allowed = new Set(hazardsOf(cluster));
  for (const { action, members } of site.script) {
    for (const member of members) cluster.apply(action, cluster.server(nameOf(member)));
    for (let i = 0; i < settlingTicks; i++, cluster.advance())
      for (const hazard of hazardsOf(cluster)) allowed.add(hazard);
  }
  // The plan alone may leave a slave behind, but an upgrade guided by `follow` must end with every slave in sync.
  const after = stateOf(cluster).map((line) => line.replace(', behind;', ', in sync;'));
  return { allowed, before, after, losesMessages: lostMessages(cluster, site).length > 0 };
}
