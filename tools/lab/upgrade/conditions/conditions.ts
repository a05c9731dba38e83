import { splitAddresses } from '../../../../reference-impl/base/address.ts';
import { MASTER_ID } from '../../../../reference-impl/remoting/bodies/broker-data.ts';
import type { ConditionScope } from '../../../model/cluster/conditions/answer.ts';
import {
  type ClusterCondition,
  evaluateClusterCondition,
  snapshotSourcesFor,
} from '../../../model/cluster/conditions/conditions.ts';
import { groupOf } from '../../../model/cluster/groups.ts';
import { fetchPendingMessages, describePendingMessages } from '../../../model/cluster/pending-messages.ts';
import {
  brokerNamed,
  type BrokerSnapshot,
  type LogEnd,
  type ServerSnapshot,
  type Snapshot,
} from '../../../model/cluster/snapshot.ts';
import { isSettingTrue } from '../../../base/input/settings-file.ts';
import type { Condition } from './condition.ts';
import type { Load } from '../load/load.ts';
import { type ConditionContext, type ConditionCheckResult, resultFromProblem } from './condition-context.ts';
import { isRunning, processOf, type Site, type SiteMember } from '../site.ts';
import {
  checkOffsetsCopied,
  checkQueuesBuilt,
  memberLogEnd,
  checkSlavesServeReads,
  runningConfiguredSlaves,
} from './slave-conditions.ts';
import { epochFiles, hasDledgerLog, namesInStore } from '../stores/stores.ts';
import { delayLevelsMs } from '../../traffic/sender.ts';
import { roleModeOf } from '../../cluster/cluster-server.ts';

/** The number of new acknowledgements that prove that a group accepts writes. */
const proofAcknowledgements = 5;
/**
 * How long a group must go without writes to count as quiet. This is longer than the lab's clients cache a route, so
 * that no late write can follow.
 */
const quietMs = 700;

/** Evaluates a condition once. If it throws, the condition does not hold yet. */
export async function checkCondition(condition: Condition, context: ConditionContext): Promise<ConditionCheckResult> {
  return await checks[condition](context);
}

type Check = (context: ConditionContext) => ConditionCheckResult | Promise<ConditionCheckResult>;

/**
 * Returns a check that evaluates a cluster condition on a snapshot from the lab's observer. The operator's tools use
 * the same conditions.
 */
const shared =
  (condition: ClusterCondition): Check =>
  async ({ site, load, members, groups }) => {
    const snapshot = await site.cluster.observer.snapshot(snapshotSourcesFor(condition), load.topics);
    const unlisted = condition === 'writes forbidden' || condition === 'online' ? unlistedNamesrvs(site, groups) : [];
    const namesrvs = snapshot.namesrvs.filter(({ name }) => !unlisted.includes(name));
    return resultOf(condition, { ...snapshot, namesrvs }, { servers: members.map(({ name }) => name), groups });
  };

/** The names of the NameServers that cannot know these groups, because a plan has them out of some broker's list. */
function unlistedNamesrvs(site: Site, groups: readonly string[]): string[] {
  const lists = groups.flatMap((group) => site.replicas(group)).map(({ prepared }) => prepared.config.namesrvAddr);
  const isListed = ({ address }: SiteMember) => lists.every((list) => splitAddresses(String(list)).includes(address));
  return site.namesrvs.some(isListed)
    ? site.namesrvs.filter((namesrv) => !isListed(namesrv)).map(({ name }) => name)
    : [];
}

/**
 * The check for each condition. Those that use neither `shared` nor `resultOf` need something that only the lab has:
 * its traffic, its processes or their files.
 */
const checks: Record<Condition, Check> = {
  serves,
  stopped: shared('stopped'),
  'does not serve': ({ members }) => all(members, (member) => processOf(member).state === 'ended', 'runs'),
  online: shared('online'),
  'not online': shared('not online'),
  'another serves': shared('another serves'),
  'writes forbidden': shared('writes forbidden'),
  'routes refreshed': ({ load, groups, memory }) => {
    const isBusy = (group: string) => {
      const value = acknowledgedCountInGroup(load, group);
      if (memory.get(group)?.value !== value) memory.set(group, { value, sinceMs: Date.now() });
      return Date.now() - memory.get(group)!.sinceMs < quietMs;
    };
    return resultFromProblem(
      groups
        .filter(isBusy)
        .map((group) => `${group} still acknowledges messages`)
        .join('; '),
    );
  },
  'not written': async (context) => {
    const { site, groups } = context;
    const snapshot = await site.cluster.observer.snapshot(snapshotSourcesFor('not written'));
    const masters = groups.map((group) => groupOf(snapshot, group).master?.name);
    const members = site.members.filter(({ name }) => masters.includes(name));
    // Wait longer if the load has delayed messages, because one can become due during the quiet period. Plans for
    // DLedger groups wait for those messages separately.
    const isDledger = members.some(({ prepared }) => roleModeOf(prepared.config) === 'dledger');
    const delayMs = context.load.delayedConsumers.length === 0 || isDledger ? 0 : Math.max(...delayLevelsMs);
    return resultOf('not written', await withLogEnds(snapshot, members, context), {
      groups,
      quietMs: quietMs + delayMs,
    });
  },
  acknowledged: ({ load, groups, memory }) => {
    const counts = groups.map((group) => {
      const count = acknowledgedCountInGroup(load, group);
      const first = memory.get(group) ?? { value: count, sinceMs: Date.now() };
      memory.set(group, first);
      return count - first.value;
    });
    return {
      holds: counts.every((count) => count >= proofAcknowledgements),
      seen: `new acknowledgements: ${counts.join(', ')}`,
    };
  },
  'nothing pending': async ({ site, groups }) => {
    const held = async (group: string) => {
      const { name, address } = await site.servingMaster(group);
      const settings = await site.cluster.operator.config('broker', address);
      const runtime = await site.cluster.operator.brokerRuntimeInfo(address);
      const text = describePendingMessages(
        await fetchPendingMessages(site.cluster.operator, address, settings, runtime),
      );
      return text === '' ? [] : `${name} holds ${text}`;
    };
    return resultFromProblem((await Promise.all(groups.map(held))).flat().join('; '));
  },
  drained: async ({ site, load, groups }) => {
    const lags = await Promise.all(
      groups.flatMap((group) =>
        [...load.consumers, ...load.delayedConsumers].map(async ({ topic, consumerGroup }) => {
          const { address } = await site.servingMaster(group);
          const { queues } = await site.cluster.operator.consumeStats(address, consumerGroup, topic);
          const written = (await site.cluster.operator.topicStats(address, topic)).reduce(
            (sum, { maxOffset }) => sum + maxOffset,
            0,
          );
          return written - queues.reduce((sum, { consumerOffset }) => sum + consumerOffset, 0);
        }),
      ),
    );
    return { holds: lags.every((lag) => lag === 0), seen: `lag ${lags.join(', ')}` };
  },
  aligned: async (context) => await alignment('aligned', context),
  'not aligned': async (context) => await alignment('not aligned', context),
  'caught up': caughtUp,
  'offsets copied': checkOffsetsCopied,
  'queues built': checkQueuesBuilt,
  'read from slaves': checkSlavesServeReads,
  elected: shared('elected'),
  'master elected': shared('master elected'),
  'in the SyncStateSet': shared('in the SyncStateSet'),
  led: shared('led'),
  'led by it': async ({ site, members }) => {
    const snapshot = await site.cluster.observer.snapshot(snapshotSourcesFor('led by it'));
    // An embedded controller has a different name than its member, so match it by address.
    const ofStep = snapshot.controllers.filter(({ address }) =>
      members.some((member) => member.controllerAddress === address),
    );
    return resultOf('led by it', snapshot, { servers: ofStep.map(({ name }) => name) });
  },
  'group unknown': shared('group unknown'),
  'topics known': ({ members, load }) => {
    const lacking = (member: SiteMember) => [
      ...load.topics.filter((topic) => !namesInStore(member, 'topics').includes(topic)),
      ...load.consumers
        .filter(({ consumerGroup }) => !namesInStore(member, 'subscriptionGroup').includes(consumerGroup))
        .map(({ consumerGroup }) => consumerGroup),
    ];
    return all(members, (member) => lacking(member).length === 0, 'lacks some topics or consumer groups');
  },
  'log empty': async ({ site, members }) => {
    const ends = await Promise.all(members.map((member) => memberLogEnd(site, member)));
    return { holds: ends.every((end) => end === 0), seen: `the logs end at ${ends.join(', ')}` };
  },
  'data in DLedger form': ({ members }) => all(members, hasDledgerLog, 'has no DLedger log'),
  'no DLedger data': ({ members }) => all(members, (member) => !hasDledgerLog(member), 'has a DLedger log'),
  'no learner': ({ members }) =>
    all(members, ({ prepared: { config } }) => !isSettingTrue(config.asyncLearner), 'is a learner'),
  'accounts accepted': async ({ site, members }) => {
    const refusals = await Promise.all(
      members.map((member) => site.accountFiles.refusalBy(member, site.cluster.clientOptions('new'))),
    );
    return resultFromProblem(refusals.filter((refusal) => refusal !== null).join('; '));
  },
  'no epoch file': ({ members }) => all(members, (member) => epochFiles(member).length === 0, 'has an epoch file'),
};

export function acknowledgedCountInGroup(load: Load, group: string): number {
  return load.attempts.reduce(
    (sum, { brokerName, outcome }) => sum + Number(brokerName === group && outcome === 'SEND_OK'),
    0,
  );
}

function all(
  members: readonly SiteMember[],
  holds: (member: SiteMember) => boolean,
  otherwise: string,
): ConditionCheckResult {
  const not = members.filter((member) => !holds(member)).map(({ name }) => name);
  return resultFromProblem(not.length === 0 ? '' : `${not.join(', ')} ${otherwise}`);
}

function resultOf(condition: ClusterCondition, snapshot: Snapshot, scope: ConditionScope): ConditionCheckResult {
  const { value, reasons } = evaluateClusterCondition(condition, snapshot, scope);
  return value === 'yes' ? resultFromProblem('') : { holds: false, seen: reasons.join('; ') };
}

/**
 * Checks that every member of the step responds. The observer knows only whether a process is running, so the results
 * of the members' readiness probes are added to its snapshot.
 */
async function serves({ site, members }: ConditionContext): Promise<ConditionCheckResult> {
  const isReady = await Promise.all(
    members.map(async (member) => isRunning(member) && (await member.prepared.isReady())),
  );
  const unready = new Set(members.filter((_, i) => !isReady[i]).map(({ name }) => name));
  const probed = <S extends ServerSnapshot>(server: S): S =>
    unready.has(server.name) ? { ...server, unreachable: server.unreachable ?? { kind: 'unready' } } : server;
  const { namesrvs, controllers, brokers, ...rest } = await site.cluster.observer.snapshot(
    snapshotSourcesFor('serves'),
  );
  const snapshot = {
    ...rest,
    namesrvs: namesrvs.map(probed),
    controllers: controllers.map(probed),
    brokers: brokers.map(probed),
  };
  return resultOf('serves', snapshot, { servers: members.map(({ name }) => name) });
}

/**
 * Compares the slaves with the master's log end at the first poll, because the logs rarely end at the same offset under
 * traffic.
 */
async function caughtUp({ site, groups, memory }: ConditionContext): Promise<ConditionCheckResult> {
  const snapshot = await site.cluster.observer.snapshot([]);
  const { atMs } = snapshot;
  // The lab reads the log end of a stopped master from its disk, so that master counts as responding.
  const endingAt = ({ name }: SiteMember, offset: number, brokerId: number | null): BrokerSnapshot => {
    return { ...brokerNamed(snapshot, name)!, brokerId, unreachable: null, logEnd: { offset, sinceMs: atMs, atMs } };
  };
  const replicasOf = async (group: string) => {
    const master = await site.masterOf(group);
    const first = memory.get(group) ?? { value: await memberLogEnd(site, master), sinceMs: atMs };
    memory.set(group, first);
    const slaves = runningConfiguredSlaves(site, group).filter((slave) => slave !== master);
    const ends = await Promise.all(slaves.map((slave) => memberLogEnd(site, slave)));
    return [endingAt(master, first.value, MASTER_ID), ...slaves.map((slave, i) => endingAt(slave, ends[i]!, null))];
  };
  const replicated = groups.filter((group) => runningConfiguredSlaves(site, group).length > 0);
  const brokers = (await Promise.all(replicated.map(replicasOf))).flat();
  if (replicated.length === 0) return resultFromProblem('');
  // Omit the NameServers and controllers from the snapshot, so that the roles assigned above apply without their
  // confirmation.
  return resultOf('caught up', { ...snapshot, namesrvs: [], controllers: [], brokers }, { groups: replicated });
}

async function alignment(
  condition: 'aligned' | 'not aligned',
  context: ConditionContext,
): Promise<ConditionCheckResult> {
  const { site, groups } = context;
  const members = groups.flatMap((group) => site.replicas(group)).filter(({ joins }) => !joins);
  const snapshot = await withLogEnds(
    await site.cluster.observer.snapshot(snapshotSourcesFor(condition)),
    members,
    context,
  );
  const result = resultOf(condition, snapshot, { groups });
  const ends = snapshot.brokers.map(({ name, logEnd: end }) => `${name} ends at ${end!.offset}`);
  return result.holds ? { holds: true, seen: ends.join(', ') } : result;
}

/**
 * Returns the snapshot with only these brokers, each with the end of its commit log. The log end of a stopped broker is
 * read from its disk.
 */
async function withLogEnds(
  snapshot: Snapshot,
  members: readonly SiteMember[],
  { site, memory }: ConditionContext,
): Promise<Snapshot> {
  const read = async (member: SiteMember) => {
    const offset = await memberLogEnd(site, member);
    const previous = memory.get(member.name);
    const sinceMs = previous?.value === offset ? previous.sinceMs : Date.now();
    memory.set(member.name, { value: offset, sinceMs });
    const end: LogEnd = { offset, sinceMs: Math.min(sinceMs, snapshot.atMs), atMs: snapshot.atMs };
    return { ...brokerNamed(snapshot, member.name)!, logEnd: end };
  };
  return { ...snapshot, brokers: await Promise.all(members.map(read)) };
}
