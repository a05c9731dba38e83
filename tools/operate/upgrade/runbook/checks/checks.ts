import { t, translated } from '../../../../base/text/language.ts';
import type { CommandPart } from '../../../../lab/upgrade/instructions/instruction.ts';
import { type Condition, conditionMeanings } from '../../../../lab/upgrade/conditions/condition.ts';
import type { PlannedFiles } from '../../plan/new-files.ts';
import type { ScriptStep } from '../../../../lab/upgrade/script.ts';
import { operationsOf, type SiteMember } from '../../../../lab/upgrade/site.ts';
import { isUpgraded, stepsOn } from '../../plan/steps-on.ts';
import { type Platform, platformIn } from '../../platforms/platform.ts';
import { changedStoreRemedy } from '../../../../model/cluster/changed-store.ts';
import { scheduleTopic } from '../../../../model/cluster/pending-messages.ts';
import { listText } from '../../../../base/text/list.ts';
import type { DeployedServer } from '../../site/server.ts';
import { hasProxy } from '../warnings/unprotected-proxies.ts';
import { readProfile } from '../../../../lab/settings/profile.ts';
import { changesProcess } from '../../../../lab/upgrade/effects.ts';
import { effectsOf } from '../../../../lab/upgrade/verbs/verbs.ts';

export interface OperatorCheck {
  /** What the commands must show or, if there are no commands, what must be true. */
  readonly expected: string;
  readonly commands: readonly CommandPart[];
  /** What to do if the expected result does not appear. */
  readonly remedy: string;
  /** The same for any server, which a runbook prints once under this name. Absent if the step has to spell it out. */
  readonly definition?: { readonly name: string; readonly expected: string; readonly remedy: string };
  /** What the step adds to the definition. */
  readonly detail?: string;
}

/** How long the operator should wait for a condition: the same as the lab's deadline. */
export const conditionWaitMs = readProfile('documented').deadlines.online;

/** The servers that a step's condition concerns, and the commands that query them. */
interface Subject {
  readonly names: string;
  readonly addresses: readonly string[];
  readonly groups: string;
  /** `groups` with a noun, such as `group broker-a`. */
  readonly named: string;
  /**
   * The release that the step's brokers run at that point; null for other servers, or if the plan does not upgrade
   * them.
   */
  readonly release: 'old' | 'new' | null;
  /** How to tell that a broker has shut down cleanly; null for other servers. */
  readonly cleanStop: string | null;
  readonly stopLimit: Platform['stopLimit'];
  /** The general remedy, with the log folders of the servers. */
  readonly readLog: string;
  readonly clusterList: () => CommandPart[];
  readonly probes: () => CommandPart[];
  /** Commands that check whether the other running servers of the same role respond. */
  readonly probesOfOthers: () => CommandPart[];
  readonly statusOfOwn: () => CommandPart[];
  readonly statusOfReplicas: () => CommandPart[];
  readonly routes: () => CommandPart[];
  readonly users: () => CommandPart[];
  readonly syncStateSets: () => CommandPart[];
  readonly leaders: () => CommandPart[];
  /**
   * Asks each running replica for its own offsets. `consumerProgress` cannot replace this: it asks only masters, and prints a backlog
   * of 0 when a request fails, as every request of a 5.x mqadmin to a 4.x broker does.
   */
  readonly consumerOffsets: () => CommandPart[];
}

type Row = readonly [expected: string, commands?: readonly CommandPart[], remedy?: string];

const replication = () =>
  t`If a slave is behind, keep waiting as long as its lag shrinks. If the lag does not shrink, read the slave's store.log, and check that the slave can reach the master's HA port.`;
const election = () => t`Check controllerAddr, and that the controllers have a leader. Read broker.log.`;

const rows: Readonly<Partial<Record<Condition, (subject: Subject) => Row>>> = {
  serves: ({ names, probes, release }) => [
    t`${names} responds, and its log has a new "boot success" line.${release === null ? '' : t` brokerVersionDesc shows the ${translated(release)} release.`}`,
    probes(),
  ],
  stopped: ({ names, stopLimit, cleanStop }) => {
    const exited = t`The process or container of ${names} has exited.`;
    if (stopLimit === undefined)
      return [exited, [], t`Keep waiting as long as the server still writes to its log file. Do not use kill -9.`];
    const clean = cleanStop === null ? '' : t` A clean shutdown ${cleanStop}.`;
    return [
      t`${exited} It is killed if it takes more than ${stopLimit.seconds} s (${stopLimit.setting}).${clean}`,
      [],
      t`Keep waiting if that limit has not passed. If it was killed, start it on the same release so that it recovers its data. Then raise the limit, and repeat the step.`,
    ];
  },
  online: ({ named, clusterList, readLog }) => [
    t`In ${named}, mqadmin clusterList shows every broker that should be running. Each master has BID 0.`,
    clusterList(),
    t`${readLog} If a broker is missing from the list, check its namesrvAddr.`,
  ],
  'another serves': ({ names, probesOfOthers }) => [
    t`Another server of the same kind as ${names} responds to mqadmin without an error.`,
    probesOfOthers(),
  ],
  'writes forbidden': ({ groups, routes }) => [
    t`The route of ${groups} has "perm":4.`,
    routes(),
    t`Repeat the command that forbids writes, and read its output.`,
  ],
  'routes refreshed': () => [t`Writes have been forbidden for 30 s.`],
  'not written': ({ statusOfOwn }) => [
    t`commitLogMaxOffset has not changed for a minute.`,
    statusOfOwn(),
    t`Something is still writing: a producer with a stale route, a probe, consumer retries, or timer messages. Stop it, or roll back. Do not continue.`,
  ],
  acknowledged: ({ named, clusterList }) => [
    t`If producers are sending, InTPS is above 0 for ${named}. The producers' logs show no new errors.`,
    clusterList(),
  ],
  // A 5.x `topicStatus` fails on 4.x brokers, so the queues are listed in the store.
  'nothing pending': ({ groups, statusOfReplicas }) => [
    t`On the master of ${groups} (BID 0), both numbers of every scheduleMessageOffset row are equal, and for each folder N in consumequeue/${scheduleTopic} of its store there is a row scheduleMessageOffset_N+1: a delay level has none before its first delivery. Its commitLogMaxOffset stays the same for twice transactionCheckInterval, because each check writes the open transactions again.`,
    statusOfReplicas(),
    t`Keep waiting, and keep transactional producers running. Delayed messages and retries wait for up to the longest messageDelayLevel, 2 hours by default. Do not continue: they would be lost with the store.`,
  ],
  drained: ({ groups, consumerOffsets }) => [
    t`Every replica of ${groups} prints "Diff Total: 0". The total does not include broadcasting consumers, or a topic that a consumer group has never read on this broker or no longer subscribes to.`,
    consumerOffsets(),
    t`Keep waiting while the backlog shrinks. Otherwise start the consumers that are missing.`,
  ],
  aligned: ({ groups, statusOfReplicas }) => [
    statusOfReplicas().length === 0
      ? t`All replicas of ${groups} had the same commitLogMaxOffset when they were stopped, and nothing was sent after you checked that.`
      : t`All replicas of ${groups} have the same commitLogMaxOffset.`,
    statusOfReplicas(),
    replication(),
  ],
  'caught up': ({ named, statusOfReplicas }) => [
    t`In ${named}, each running slave reaches the commitLogMaxOffset that the master showed a moment earlier.`,
    statusOfReplicas(),
    replication(),
  ],
  'offsets copied': ({ named, consumerOffsets }) => [
    t`In ${named}, each running slave lists the rows that the master listed a minute earlier, with a Consumer Offset that is at least as high.`,
    consumerOffsets(),
  ],
  // The figure is also 0 until the master has sent its confirm offset, which an idle one does every 5 s.
  'queues built': ({ names, statusOfReplicas }) => [
    t`${names} reaches the commitLogMaxOffset that the master showed a moment earlier, and its dispatchBehindBytes is 0 in two runs, 10 s apart.`,
    statusOfReplicas(),
    t`Keep waiting while dispatchBehindBytes shrinks. Otherwise read store.log.`,
  ],
  'read from slaves': ({ named }) => [
    t`In ${named}, the configuration file of each slave on 5.x has slaveReadEnable=true.`,
  ],
  elected: ({ addresses, syncStateSets }) => [
    t`MasterAddr is ${addresses.join(t` or `)}.`,
    syncStateSets(),
    t`Start no other broker of the group. ${election()} If its address is listed under two broker ids, it has run on two stores. ${translated(changedStoreRemedy)}`,
  ],
  'master elected': ({ groups, syncStateSets }) => [
    t`The MasterAddr of ${groups} is an address, not null.`,
    syncStateSets(),
    election(),
  ],
  'in the SyncStateSet': ({ addresses, syncStateSets }) => [
    t`${addresses.join(', ')} is listed as InSyncReplica (not NotInSyncReplica), with alive=true.`,
    syncStateSets(),
    replication(),
  ],
  led: ({ leaders, readLog }) => [
    t`Each running controller reports the same ControllerLeaderAddress. It is the address of a running controller, not null.`,
    leaders(),
    t`A majority of the controllers must be running and able to reach each other. ${readLog}`,
  ],
  'accounts accepted': ({ names, users }) => [
    t`${names} lists every account of plain_acl.yml as a user, including those that you added.`,
    users(),
    t`The broker has read an outdated file. Copy the current account files into the conf folder of the new release, and restart the broker. Do not upgrade another one before that.`,
  ],
  'no learner': ({ names }) => [t`The configuration of ${names} does not have asyncLearner=true.`],
  'does not serve': ({ names }) => [t`${names} has exited, or its log ends with an error.`],
  'group unknown': ({ groups, syncStateSets }) => [
    t`mqadmin getSyncStateSet prints no replica of ${groups}, and no error.`,
    syncStateSets(),
  ],
  'topics known': ({ names }) => [
    t`config/topics.json and config/subscriptionGroup.json in the store of ${names} have all topics and consumer groups.`,
  ],
  'log empty': ({ names }) => [t`The folder commitlog in the store of ${names} is empty.`],
  'data in DLedger form': ({ names }) => [t`The store of ${names} has a folder dledger-… with files in data.`],
  'no DLedger data': ({ names }) => [t`The store of ${names} has no folder dledger-….`],
  'no epoch file': ({ names }) => [
    t`The store of ${names} has neither epochFileCheckpoint nor epochFileCheckpoint.bak.`,
  ],
};

/** The parts of a check that differ between steps, and that its definition therefore lacks. */
const details: Readonly<Partial<Record<Condition, (subject: Subject) => string>>> = {
  serves: ({ release }) => (release === null ? '' : t`brokerVersionDesc: ${translated(release)} release`),
  stopped: ({ stopLimit }) => (stopLimit === undefined ? '' : `${stopLimit.setting}: ${stopLimit.seconds} s`),
  elected: ({ addresses }) => addresses.join(t` or `),
  'in the SyncStateSet': ({ addresses }) => addresses.join(', '),
};

function definitionOf(condition: Condition, subject: Subject): OperatorCheck['definition'] {
  // Stopped brokers cannot be compared, so that check has another meaning.
  if (rows[condition] === undefined || (condition === 'aligned' && subject.statusOfReplicas().length === 0))
    return undefined;
  const name = translated(condition);
  if (condition === 'stopped')
    return {
      name,
      expected: t`The process or container has exited. After the limit that the step names, it is killed. A clean shutdown of a broker logs "Shutdown hook over" in broker.log, or with a Proxy removes the file abort from the store.`,
      remedy: t`Keep waiting while it writes to its log, and do not use kill -9. If it was killed, start it on the same release so that it recovers its data. Then raise the limit, and repeat the step.`,
    };
  const anyServer = {
    names: t`the server`,
    addresses: [t`the given address`],
    groups: t`the group`,
    named: t`the group`,
    release: null,
  };
  const [expected, , remedy = subject.readLog] = rows[condition]({ ...subject, ...anyServer });
  return { name, expected: expected.replace(/^the /, 'The '), remedy };
}

export const hasCheck = (condition: Condition) => condition in rows;

export type StepCheckBuilder = (step: ScriptStep, conditions: readonly Condition[]) => OperatorCheck[];

/** Maximum number of groups that a cluster-wide step queries, so that the runbook does not grow quadratically. */
const groupsMax = 4;

/** With `--enable-proxy`, the shutdown hook is that of ProxyStartup, which logs no last line. */
const cleanStopOf = (servers: readonly (DeployedServer | null)[]) =>
  servers.some(hasProxy) ? t`removes the file abort from the store` : t`logs "Shutdown hook over" in broker.log`;

export function stepCheckBuilderFor({
  members,
  script,
  serverOf,
}: Pick<PlannedFiles, 'members' | 'script'> & Partial<PlannedFiles>): StepCheckBuilder {
  const byGroup = Map.groupBy(members, ({ group }) => group);
  const addressOf = ({ labels, address }: SiteMember) => labels.address ?? address;
  const lastSteps = (step: ScriptStep) => (member: SiteMember) =>
    stepsOn(script, member).findLast(({ number, effects }) => number < step.number && changesProcess(effects));
  const releaseAt = (step: ScriptStep, member: SiteMember) =>
    stepsOn(script, member).some(({ number, effects }) => number < step.number && effects.release !== undefined)
      ? 'new'
      : 'old';
  return (step, conditions) => {
    const [first] = step.members as [SiteMember];
    const { namesrvs = '', controllers = '' } = first.labels;
    const ask = (...args: string[]): CommandPart => ({
      ...operationsOf(first).mqadmin(args, isUpgraded(script, first)),
      readOnly: true,
    });
    const groups = step.groups.slice(0, groupsMax);
    const isStopped = (member: SiteMember) =>
      lastSteps(step)(member)?.effects.process === 'stops' && effectsOf(step.action).process !== 'starts';
    const replicas = groups.flatMap((group) => byGroup.get(group) ?? []);
    const status = (member: SiteMember) => ask('brokerStatus', '-b', addressOf(member));
    const metadata = (address: string) => ask('getControllerMetaData', '-a', address);
    const probe = (member: SiteMember) => {
      if (member.role === 'broker') return status(member);
      return member.role === 'controller' ? metadata(addressOf(member)) : ask('clusterList', '-n', addressOf(member));
    };
    const isRunning = (member: SiteMember) =>
      (lastSteps(step)(member)?.effects.process ?? (member.joins ? 'stops' : 'starts')) === 'starts';
    const controller = controllers.split(';').find((address) => address !== addressOf(first)) ?? controllers;
    const isBroker = step.members.every(({ role }) => role === 'broker');
    const logs = new Set(step.members.map((member) => `${platformIn(member)?.userHome ?? '~'}/logs/rocketmqlogs`));
    const subject: Subject = {
      names: step.members.map(({ labels, name }) => labels.name ?? name).join(', '),
      addresses: step.members.map(addressOf),
      groups: step.groups.length > groupsMax ? t`each group` : groups.join(', '),
      named:
        step.groups.length > groupsMax
          ? t`each group`
          : groups.length === 1
            ? t`group ${groups[0]}`
            : t`groups ${listText(groups)}`,
      release: isBroker && isUpgraded(script, first) ? releaseAt(step, first) : null,
      cleanStop: isBroker ? cleanStopOf(step.members.map((member) => serverOf?.(member) ?? null)) : null,
      stopLimit: platformIn(first)?.stopLimit,
      readLog: t`Read the server's log in ${[...logs].join(t` or `)}.`,
      clusterList: () => [
        ask(
          'clusterList',
          '-n',
          first.role === 'namesrv' && effectsOf(step.action).process === 'starts' ? addressOf(first) : namesrvs,
        ),
      ],
      probes: () => step.members.map(probe),
      probesOfOthers: () =>
        members.filter((one) => one.role === first.role && !step.members.includes(one) && isRunning(one)).map(probe),
      statusOfOwn: () => step.members.map(status),
      statusOfReplicas: () => replicas.filter((member) => !isStopped(member)).map(status),
      // Each broker has a topic that is named after its group.
      routes: () => groups.map((group) => ask('topicRoute', '-n', namesrvs, '-t', group)),
      users: () => step.members.map((member) => ask('listUser', '-b', addressOf(member))),
      syncStateSets: () => groups.map((group) => ask('getSyncStateSet', '-a', controller, '-b', group)),
      leaders: () => controllers.split(';').map(metadata),
      consumerOffsets: () =>
        replicas.filter((one) => !isStopped(one)).map((one) => ask('brokerConsumeStats', '-b', addressOf(one))),
    };
    return conditions.map((condition) => {
      const [expected, commands = [], remedy = subject.readLog] = rows[condition]?.(subject) ?? [
        t`Check that ${conditionMeanings()[condition]}.`,
      ];
      return {
        expected,
        commands,
        remedy,
        definition: definitionOf(condition, subject),
        detail: details[condition]?.(subject),
      };
    });
  };
}
