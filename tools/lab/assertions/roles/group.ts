import { createOperator } from '../../../../reference-impl/client/operator.ts';
import { refusalCode } from '../../../../reference-impl/client/refused.ts';
import { DLedgerCode } from '../../../../reference-impl/remoting/codes.ts';
import type { TopicRouteData } from '../../../../reference-impl/remoting/commands/namesrv/get-routeinfo-by-topic.ts';
import { labClientOptions } from '../../cluster/client-options.ts';
import type { GroupState } from '../../cluster/group-state.ts';
import { plannedAddress, dledgerAddressOf, type PlannedServer } from '../../cluster/plan-servers.ts';
import { ConditionFailure } from '../../../base/errors.ts';
import type { FailureFields } from '../../../base/failure.ts';
import { listText } from '../../../base/text/list.ts';
import { until } from '../../../base/waiting/until.ts';
import { writePermissionBit } from '../../../model/cluster/snapshot.ts';
import { describeNamesrvViews, replaceAddressesWithNames } from '../../trial/descriptions.ts';
import { topic, type Trial } from '../../trial/trial.ts';
import { lackingFields, withObservedFields } from '../group/observed-fields.ts';
import { brokerIntervalMs } from '../intervals.ts';
import { TrialCondition } from '../trial-condition.ts';
import { replicationLagMs } from '../../judge/allowance.ts';

/**
 * Waits until every replica that was ever started is listed by the NameServers and, in controller mode, is in the
 * SyncStateSet.
 */
export async function awaitGroupOnline(trial: Trial): Promise<void> {
  const { cluster, group, observe } = trial;
  const startedMs = Date.now();
  const isLate = (name: string) => cluster.process(name).state === 'ready to start';
  const problemsOf = ({ stopped, missing }: GroupState) => [
    ...stopped.filter((name) => !isLate(name)).map((name) => `${name} is not running`),
    ...missing,
  ];
  try {
    await until(
      'the group is online',
      () => cluster.stateOf(group),
      (state) => problemsOf(state).length === 0,
      { ...trial.within('online'), id: 'group-online' },
      (state) => ({
        seen: replaceAddressesWithNames(trial, listText(problemsOf(state))),
        fields: lackingFields(state),
      }),
    );
    if (trial.mode === 'dledger') await followOneLeader(trial);
  } catch (thrown) {
    if (thrown instanceof ConditionFailure) observe('online', false, thrown.message);
    throw thrown;
  }
  observe('online', true, `online with ${trial.running.length} replicas after ${Date.now() - startedMs} ms`);
}

/**
 * Waits until all members of a DLedger group follow one leader, and the NameServers list that leader as master. This is
 * needed because the first terms of a group can be short.
 */
async function followOneLeader(trial: Trial): Promise<void> {
  const members = trial.replicas;
  const poll = async () => ({
    leaders: await Promise.all(members.map((server, i) => leaderSeenBy(trial, server, `n${i}`))),
    masters: (await trial.listings()).map(({ master }) => master),
  });
  const agreed = ({ leaders, masters }: Awaited<ReturnType<typeof poll>>) => {
    const leader = members.find((_, i) => `n${i}` === leaders[0]);
    const same = leaders.every((id) => id === leaders[0]);
    return leader !== undefined && same && masters.every((master) => master === plannedAddress(leader));
  };
  const describe = ({ leaders, masters }: Awaited<ReturnType<typeof poll>>) => {
    const nameOf = (id: string | null) => members.find((_, i) => `n${i}` === id)?.name ?? 'no leader';
    const followed = members.map(({ name }, i) => `${name} followed ${nameOf(leaders[i]!)}`).join(', ');
    return `${followed}, and NameServers listed as master ${replaceAddressesWithNames(trial, listText(masters.map((master) => master ?? 'none')))}`;
  };
  await until('the DLedger group has one leader', poll, agreed, trial.within('online'), describe);
}

/** The id of the leader in this member's `METADATA` response, or null if it has none. */
async function leaderSeenBy(trial: Trial, server: PlannedServer, remoteId: string): Promise<string | null> {
  const body = Buffer.from(JSON.stringify({ group: trial.group, remoteId }));
  const answer = await trial.ask(server, { code: DLedgerCode.METADATA, body }, dledgerAddressOf(server));
  const { leaderId } = JSON.parse(answer.body?.toString() ?? '{}') as { leaderId?: string };
  return leaderId ?? null;
}

export async function assertStaysOffline(trial: Trial): Promise<void> {
  try {
    await new TrialCondition(trial, 'not online').throughout('no broker comes online', trial.within('quiet'));
  } catch (thrown) {
    if (thrown instanceof ConditionFailure) trial.observe('online', true, thrown.message);
    throw thrown;
  }
  trial.observe('online', false, 'no NameServer lists a broker of the group');
}

/** Brokers register at startup, again after this time, and from then on once per period. */
const secondRegistrationMs = 10_000;

/** The time within which every broker registers again, in ms. */
function registrationMs(trial: Trial): number {
  return secondRegistrationMs + brokerIntervalMs(trial, 'registerNameServerPeriod');
}

export async function assertStayListed(trial: Trial, servers: readonly PlannedServer[]): Promise<void> {
  const span = { deadlineMs: registrationMs(trial), pollMs: 500, needsHeartbeats: true };
  await new TrialCondition(trial, 'listed', servers).throughout('no broker is missing from the routes', span);
}

const noWritableQueue = (trial: Trial) => new TrialCondition(trial, 'writes forbidden', [], { groups: undefined });

export async function awaitNoWritableQueue(trial: Trial): Promise<void> {
  const deadline = { ...trial.within('switch'), id: 'no-writable-queue' };
  const closed = noWritableQueue(trial).until('routes have no queue for producers', deadline);
  await withObservedFields(closed, () => observeClosedTopics(trial));
}

/** Tells a permission that has reached no route from one that has reached only some of the master's topics. */
async function observeClosedTopics(trial: Trial): Promise<FailureFields> {
  const configs = await trial.operator.topicConfigs(trial.cluster.addressOf(await trial.master()));
  const writable = Object.keys(configs).filter((name) => (configs[name]!.perm & writePermissionBit) !== 0);
  const routes = await Promise.all(writable.map((name) => trial.cluster.observer.routesOf(name)));
  const isClosed = ({ queueDatas }: TopicRouteData) =>
    queueDatas.every(({ perm }) => (perm & writePermissionBit) === 0);
  return { closedTopics: routes.flat().some(isClosed) ? 'some' : 'none' };
}

export async function awaitWritableRoutes(trial: Trial): Promise<void> {
  const isWritable = ({ queueDatas }: TopicRouteData) =>
    queueDatas.some(({ brokerName, perm }) => brokerName === trial.group && (perm & writePermissionBit) !== 0);
  await until(
    'every NameServer returns a route for producers',
    () => trial.cluster.observer.routesOf(topic),
    (routes) => routes.length > 0 && routes.every(isWritable),
    trial.within('switch'),
    (routes) => `${routes.filter(isWritable).length} of ${routes.length} had a writable queue of ${trial.group}`,
  );
}

/** Like `awaitNoWritableQueue`, and asserts that this still holds after the brokers have registered again. */
export async function assertStaysUnwritable(trial: Trial): Promise<void> {
  await awaitNoWritableQueue(trial);
  const span = { deadlineMs: registrationMs(trial), pollMs: 500 };
  await noWritableQueue(trial).throughout('routes get no queue for producers', span);
}

export async function awaitActingMaster(trial: Trial, server: PlannedServer): Promise<void> {
  // Check that the broker is not the real master, because the routes list an acting master and a real one in the same
  // way.
  if (Number(trial.cluster.settingsOverTime(server).at(-1)!.brokerId) === 0)
    throw new ConditionFailure(`${server.name} should stand in for the master, but is the master itself.`);
  await new TrialCondition(trial, 'routed as master', [server]).until(
    `routes have ${server.name} as master`,
    trial.within('switch'),
  );
}

export async function awaitTraffic(trial: Trial): Promise<void> {
  if (!trial.hasTraffic) await trial.startTraffic();
  try {
    await trial.traffic.awaitFlow();
  } catch (thrown) {
    trial.observe('traffic', false, String(thrown));
    throw thrown;
  }
  trial.observe('traffic', true, `produce and consume work: ${trial.traffic.acknowledged} acknowledged so far`);
}

/**
 * Waits until traffic flows, and some acknowledged messages are too old to be lost in a failover under the default
 * settings.
 */
export async function awaitTrafficOlderThanLag(trial: Trial): Promise<void> {
  await awaitTraffic(trial);
  const ageMs = () => Date.now() - trial.traffic.firstAcknowledgedMs;
  const isOld = (age: number) => age > 2 * replicationLagMs;
  await until(
    'some messages are older than the allowed replication lag',
    ageMs,
    isOld,
    trial.within('switch'),
    (age) => (Number.isFinite(age) ? `the oldest was acknowledged only ${age} ms ago` : 'none was acknowledged'),
  );
}

export async function assertNoRoute(trial: Trial): Promise<void> {
  const routed = (await trial.routes()).find(({ master, slaves }) => master !== null || slaves.length > 0);
  if (routed)
    throw new ConditionFailure(`${routed.namesrv} has a route of ${topic}: ${JSON.stringify(routed)}`, {
      seen: describeNamesrvViews(trial)([routed]),
    });
  await trial.startTraffic();
  const poll = () => trial.traffic.ledger.attempts.length;
  await until(
    'a producer tried to send',
    poll,
    (tried) => tried > 0,
    { ...trial.within('switch'), expected: 'a producer tries to send' },
    () => 'no send completed',
  );
  await trial.traffic.stop();
  const { acknowledged } = trial.traffic;
  trial.observe('traffic', acknowledged > 0, `${acknowledged} of ${poll()} sends acknowledged without a route`);
  if (acknowledged > 0) throw new ConditionFailure(`${acknowledged} sends were acknowledged without a route.`);
}

/** Waits until every NameServer returns the same brokers and queues, ignoring format differences between releases. */
export async function awaitSameRoutes(trial: Trial): Promise<void> {
  await new TrialCondition(trial, 'same routes').until(
    'every NameServer returns the same routes',
    trial.within('switch'),
  );
}

export async function assertControllersRefuseRoutes({ cluster, controllers, observe }: Trial): Promise<void> {
  for (const controller of controllers) {
    await using operator = createOperator(labClientOptions(cluster, [plannedAddress(controller)], 'new'));
    const answer = await operator.topicRoute(topic).catch((thrown: unknown) => {
      if (refusalCode(thrown) === null) throw thrown;
      return refusalCode(thrown)!;
    });
    if (typeof answer !== 'number')
      throw new ConditionFailure(`${controller.name} serves routes: ${JSON.stringify(answer)}`);
    observe('route', answer, `${controller.name} refuses a route request: code ${answer}`);
  }
}
