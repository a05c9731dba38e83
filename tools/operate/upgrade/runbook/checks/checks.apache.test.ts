// Runs every mqadmin check of every plan with Apache's mqadmin against Apache's servers, in states where it must and
// must not hold.
import path from 'node:path';
import { test } from 'node:test';
import { setTimeout as delay } from 'node:timers/promises';
import {
  createTransactionProducer,
  type LocalTransactionState,
} from '../../../../../reference-impl/client/transaction-producer.ts';
import { until } from '../../../../base/waiting/until.ts';
import { subscriptionGroupDefaults } from '../../../../lab/assertions/metadata/copied-tables.ts';
import { labClientOptions } from '../../../../lab/cluster/client-options.ts';
import { Cluster } from '../../../../lab/cluster/cluster.ts';
import { plannedAddress, type PlannedServer } from '../../../../lab/cluster/plan-servers.ts';
import { prepareTargets } from '../../../../lab/cluster/prepare-targets.ts';
import { temporaryFolder } from '../../../../lab/machine/folders.ts';
import { startLinkServer } from '../../../../lab/network/link-server.ts';
import { readProfile } from '../../../../lab/settings/profile.ts';
import type { TopologyGroup } from '../../../../lab/settings/topology.ts';
import { apacheTarget } from '../../../../lab/targets/apache.ts';
import { parseTargets } from '../../../../lab/targets/targets.ts';
import type { ConditionScope } from '../../../../model/cluster/conditions/answer.ts';
import {
  type ClusterCondition,
  evaluateClusterCondition,
  snapshotSourcesFor,
} from '../../../../model/cluster/conditions/conditions.ts';
import { fetchPendingMessages, type PendingMessages } from '../../../../model/cluster/pending-messages.ts';
import { CheckRunner, type CheckedGroup } from '../testing/check-runner.fixture.ts';
import { testUserName } from '../testing/expectations.fixture.ts';
import { type PrintedCheck, printedChecks, checkedReleases } from '../testing/printed-checks.fixture.ts';
import { type StockMqadmin, stockMqadmin } from '../testing/stock-mqadmin.fixture.ts';
import { skipWithout } from '../../../../lab/machine/needs.fixture.ts';
import { senderIntervals } from '../../../../lab/traffic/sender.ts';
import { realHost } from '../../../../lab/host/real/real-host.ts';

const skip = await skipWithout('java', 'javac', 'mvn');
const printed = skip ? [] : await printedChecks();
const tuned = readProfile('tuned');
const profile = { ...tuned, deadlines: { ...tuned.deadlines, ready: 180_000 } };
const deadline = { deadlineMs: 120_000, pollMs: 1000 };
const topic = 'Orders';
const consumerGroup = 'CG_billing';
/** A DLedger member with another group name: it runs, and replicates nothing. */
const stray = 'dledger-2';

for (const release of checkedReleases)
  test(`every runbook check for ${release} passes and fails in the expected cluster states`, {
    skip,
  }, async (context) => {
    const checks = printed.filter((check) => check.release === release);
    await using folder = await temporaryFolder();
    await using links = await startLinkServer({ runFolder: folder.path });
    await using cluster = await prepareCluster(release, checks, links.url, folder.path);
    await using tools = new AsyncDisposableStack();
    const mqadmins = new Map<string, StockMqadmin[]>();
    for (const version of new Set(checks.map(({ mqadmin }) => mqadmin))) {
      const launch = async () => tools.use(await stockMqadmin(version, cluster, folder.path));
      // A 5.x command waits 3 s for its client to shut down, so two instances run in parallel.
      mqadmins.set(version, version.startsWith('4.') ? [await launch()] : [await launch(), await launch()]);
    }
    const runner = new CheckRunner(cluster, checks, mqadmins);
    const groups = await start(cluster, runner);
    await fallBehind(cluster, runner, groups);
    if (checks.some(({ claim }) => claim === 'nothing pending')) await holdBack(cluster, runner, groups[1]!);
    await settle(cluster, runner, groups);
    await breakDown(cluster, runner, groups);
    context.diagnostic(`${checks.length} checks, ${runner.commandCount} runs of mqadmin`);
    runner.assertComplete();
  });

/**
 * Prepares a master-slave pair (in controller mode and with users on 5.x), a DLedger group, and a NameServer of each
 * release that the checks query.
 */
async function prepareCluster(
  release: string,
  checks: readonly PrintedCheck[],
  links: string | null,
  folder: string,
): Promise<Cluster> {
  const isOld = release.startsWith('4.');
  const targets = parseTargets(`apache:${release}`);
  const namesrvs = [...new Set(checks.flatMap(({ namesrv }) => namesrv ?? []))].map(apacheTarget);
  for (const target of [isOld ? targets.old : targets.new, ...namesrvs]) await prepareTargets([target]);
  await Promise.all(targets.all.map((target) => target.prepare()));
  const group = (name: string, roles: TopologyGroup['roles'], replicas: number, config = {}): TopologyGroup => {
    return { group: name, release: isOld ? 'old' : 'new', roles, replicas, guests: [], config };
  };
  const secured = { authenticationEnabled: true, authorizationEnabled: true };
  const cluster = await Cluster.prepare(
    {
      namesrvs: namesrvs.map((target) => ({ release: target.release, controller: false, guest: false, config: {} })),
      controllers: isOld ? [] : [0, 1].map(() => ({ guest: false, config: {} })),
      brokers: [
        isOld ? group('pair', 'fixed', 2) : group('pair', 'elected', 2, secured),
        group('dledger', 'dledger', 3),
      ],
    },
    {
      targets,
      profile,
      seed: 1,
      host: realHost(links),
      evidenceFolder: path.join(folder, 'evidence'),
      configOf: { [stray]: { dLegerGroup: 'other' } },
    },
  );
  for (const [i, target] of namesrvs.entries()) cluster.prepared(`namesrv-${i}`).reconfigure({ target });
  return cluster;
}

async function start(cluster: Cluster, runner: CheckRunner): Promise<CheckedGroup[]> {
  const { observer } = cluster;
  const brokers = cluster.plan.servers.filter(({ role }) => role === 'broker');
  await cluster.startAll({ profile, heldBack: brokers.map(({ name }) => name) });
  if (hasControllers(cluster)) {
    await reaches(cluster, 'one group');
    const pair = { name: 'pair', isDledger: false, master: brokers[0]!, slave: brokers[1]! };
    await runner.expect('no broker has started', [pair], { 'group unknown': 'met', led: 'met' });
  }
  await cluster.startAll({
    profile,
    heldBack: cluster.plan.servers.flatMap(({ role, name }) => (role === 'broker' ? [] : name)),
  });
  const groupNamed = async (name: string): Promise<CheckedGroup> => {
    const listed = await retried(() => observer.master(name));
    const master = cluster.server(listed.name);
    const slave = cluster.replicas(name).find((replica) => replica !== master)!;
    await reaches(cluster, 'listed with a master', { groups: [name], servers: [master.name, slave.name] });
    await retried(() =>
      observer.operator.createTopic(plannedAddress(master), {
        topicName: topic,
        readQueueNums: 1,
        writeQueueNums: 1,
        perm: 6,
      }),
    );
    await retried(() =>
      observer.operator.createSubscriptionGroup(plannedAddress(master), {
        ...subscriptionGroupDefaults,
        groupName: consumerGroup,
      }),
    );
    return { name, isDledger: name === 'dledger', master, slave };
  };
  return [await groupNamed('pair'), await groupNamed('dledger')];
}

/**
 * Runs the checks while producers are sending, consumers have a backlog, and one running slave per group does not
 * replicate.
 */
async function fallBehind(cluster: Cluster, runner: CheckRunner, groups: readonly CheckedGroup[]): Promise<void> {
  const { operator } = cluster.observer;
  const [pair, dledger] = groups as [CheckedGroup, CheckedGroup];
  if (hasControllers(cluster)) await reaches(cluster, 'in the SyncStateSet', { servers: [pair.slave.name] });
  await cluster.link(pair.slave.name, pair.master.name).refuse();
  const send = ({ name, master }: CheckedGroup) =>
    operator.send(
      plannedAddress(master),
      'PG',
      { topic, brokerName: name, queueId: 0 },
      { body: Buffer.from('order') },
    );
  for (const group of [...groups, ...groups]) await retried(() => send(group));
  for (const { master } of groups) await commit(cluster, master, 1);
  const traffic = new AbortController();
  const sending = (async () => {
    // Sends can fail on a busy machine, so failures are ignored.
    while (!traffic.signal.aborted) await Promise.allSettled([...groups.map(send), delay(200)]);
  })();
  try {
    if (hasControllers(cluster))
      await reaches(cluster, 'outside the SyncStateSet', { groups: [pair.name], servers: [pair.slave.name] });
    await sendRateIs(cluster, groups, (rate) => rate > 0);
    runner.notedIn = 'slaves are behind';
    await runner.expect(runner.notedIn, [pair, { ...dledger, slave: cluster.server(stray) }], {
      acknowledged: 'met',
      'offsets kept': 'met',
      elected: 'met',
      'master elected': 'met',
      'group unknown': 'not met',
      'in the SyncStateSet': 'not met',
      'writes forbidden': 'not met',
      'not written': 'not met',
      aligned: 'not met',
      'caught up': 'not met',
      'queues built': 'not met',
      drained: 'not met',
      'offsets copied': 'not met',
      'accounts accepted': 'not met',
      'permission listed': 'not met',
    });
  } finally {
    traffic.abort();
    await sending;
  }
  await cluster.link(pair.slave.name, pair.master.name).heal();
}

/** Runs the checks with an open transaction, after its end, and with the first message of a delay level. */
async function holdBack(cluster: Cluster, runner: CheckRunner, group: CheckedGroup): Promise<void> {
  const { operator } = cluster.observer;
  const address = plannedAddress(group.master);
  const queue = { topic, brokerName: group.name, queueId: 0 };
  const body = Buffer.from('order');
  const sendDelayed = (level: number) =>
    operator.send(address, 'PG', queue, { body, properties: { DELAY: String(level) } });
  // `follow` and rehearsals count pending messages in this way.
  const count = async () => {
    const settings = await operator.config('broker', address);
    const runtime = await operator.brokerRuntimeInfo(address);
    return await fetchPendingMessages(operator, address, settings, runtime);
  };
  const expect = async (state: string, delayed: number, transactions: number) => {
    const isReached = (seen: PendingMessages) => seen.delayed === delayed && seen.transactions === transactions;
    await until(state, count, isReached, deadline);
    await runner.expect(state, [group], { 'nothing pending': delayed + transactions === 0 ? 'met' : 'not met' });
  };
  let outcome: LocalTransactionState = 'UNKNOW';
  await using producer = await createTransactionProducer({
    ...labClientOptions(cluster, cluster.addresses('namesrv'), 'old'),
    ...senderIntervals,
    producerGroup: 'PG_transactions',
    topic,
    checkLocalTransaction: () => outcome,
  });
  await sendDelayed(1);
  await producer.sendHalf(queue, { body });
  await expect('a transaction is open', 0, 1);
  outcome = 'COMMIT_MESSAGE';
  await expect('the transaction has ended', 0, 0);
  await sendDelayed(18);
  await expect('a message is delayed by 2 hours', 1, 0);
}

/** Runs the checks after writes are forbidden and all messages are consumed and replicated. */
async function settle(cluster: Cluster, runner: CheckRunner, groups: readonly CheckedGroup[]): Promise<void> {
  const { operator } = cluster.observer;
  const [pair] = groups as [CheckedGroup];
  await sendRateIs(cluster, groups, (rate) => rate === 0);
  const settleGroup = async ({ master, slave }: CheckedGroup) => {
    const end = await retried(() => operator.maxOffset(plannedAddress(master), topic, 0));
    await commit(cluster, master, end);
    for (const broker of [master, slave])
      await retried(() => operator.updateConfig('broker', plannedAddress(broker), 'brokerPermission', '4'));
    const copied = async () => (await operator.consumeStats(plannedAddress(slave), consumerGroup, topic)).queues[0];
    await until(
      `${slave.name} has all offsets`,
      copied,
      (queue) => queue?.consumerOffset === end && queue.brokerOffset === end,
      deadline,
    );
  };
  await Promise.all(groups.map(settleGroup));
  await reaches(cluster, 'writes forbidden');
  if (hasControllers(cluster)) {
    await reaches(cluster, 'in the SyncStateSet', { servers: [pair.slave.name] });
    const entries = [{ resource: `Topic:${topic}`, actions: ['Sub', 'Get'], decision: 'Allow' }];
    await retried(
      async () =>
        (await operator.user(plannedAddress(pair.master), testUserName)) ??
        (await operator.createUser(plannedAddress(pair.master), {
          username: testUserName,
          password: 'not a secret',
          userType: 'Normal',
        })),
    );
    await retried(() =>
      operator.createAcl(plannedAddress(pair.master), { subject: `User:${testUserName}`, policies: [{ entries }] }),
    );
  }
  await runner.expect('the groups are idle', groups, {
    serves: 'met',
    'another serves': 'met',
    online: 'met',
    acknowledged: 'not met',
    'in the SyncStateSet': 'met',
    'writes forbidden': 'met',
    'not written': 'met',
    aligned: 'met',
    'caught up': 'met',
    'queues built': 'met',
    drained: 'met',
    'offsets copied': 'met',
    'offsets kept': 'met',
    'accounts accepted': 'met',
    'permission listed': 'met',
  });
}

async function breakDown(cluster: Cluster, runner: CheckRunner, groups: readonly CheckedGroup[]): Promise<void> {
  const [pair] = groups as [CheckedGroup];
  const kill = (...servers: PlannedServer[]) => Promise.all(servers.map(({ name }) => cluster.process(name).kill()));
  for (const { master } of groups) await commit(cluster, master, 0);
  await runner.expect('the offsets are lost', groups, { 'offsets kept': 'not met' });

  await kill(...groups.map(({ slave }) => slave));
  const isListed = async () =>
    (await cluster.observer.snapshot(['listings'])).namesrvs.some((namesrv) =>
      groups.some(({ name, slave }) =>
        [...(namesrv.groups?.get(name)?.brokerAddrs.values() ?? [])].includes(plannedAddress(slave)),
      ),
    );
  await until('no NameServer lists the slaves', isListed, (listed) => !listed, deadline);
  await runner.expect('the slaves are dead', groups, { online: 'not met' });

  await kill(...cluster.running('broker'));
  if (hasControllers(cluster)) {
    await reaches(cluster, 'dead and not master', {
      groups: [pair.name],
      servers: [pair.master.name, pair.slave.name],
    });
    await runner.expect('all brokers are dead', groups, { elected: 'not met', 'master elected': 'not met' });
    await kill(cluster.running('controller').at(-1)!);
    await reaches(cluster, 'no leader');
  }
  await kill(...cluster.running('namesrv'));
  await runner.expect('the NameServers and one controller are dead', groups, {
    serves: 'error',
    'another serves': 'error',
    'group unknown': 'error',
    led: 'not met',
  });
}

/** Retries a request, because it can time out on a busy machine. */
const retried = <T>(request: () => Promise<T>) => until('a request succeeds', request, () => true, deadline);

const hasControllers = (cluster: Cluster) => cluster.addresses('controller').length > 0;

async function commit({ observer }: Cluster, broker: PlannedServer, offset: number): Promise<void> {
  await retried(() =>
    observer.operator.commitOffset(plannedAddress(broker), { topic, consumerGroup, queueId: 0, offset }),
  );
}

/** Waits until the lab's own client confirms a condition, so that mqadmin is tested against a known state. */
async function reaches({ observer }: Cluster, condition: ClusterCondition, scope: ConditionScope = {}): Promise<void> {
  const answer = async () =>
    evaluateClusterCondition(condition, await observer.snapshot(snapshotSourcesFor(condition), [topic]), scope);
  await until(condition, answer, ({ value }) => value === 'yes', deadline);
}

/** Waits until each master's send rate satisfies `accept`. Brokers average the rate over 10 s. */
async function sendRateIs(
  { observer }: Cluster,
  groups: readonly CheckedGroup[],
  accept: (rate: number) => boolean,
): Promise<void> {
  for (const { master } of groups) {
    const rate = async () =>
      Number.parseFloat((await observer.operator.brokerRuntimeInfo(plannedAddress(master))).putTps!);
    await until(`the send rate of ${master.name} has changed`, rate, accept, { ...deadline, pollMs: 3000 });
  }
}
