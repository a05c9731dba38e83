import { RequestCode } from '../../../reference-impl/remoting/codes.ts';
import { brokerIntervalMs } from '../assertions/intervals.ts';
import { fetchLogOffsetRange } from '../assertions/replication/log-files.ts';
import type { NamesrvGroupView } from '../cluster/observer.ts';
import { plannedAddress, type PlannedServer } from '../cluster/plan-servers.ts';
import { ConditionFailure } from '../../base/errors.ts';
import { assertHoldsThroughout, until } from '../../base/waiting/until.ts';
import { assertKnownKeys, stripCustomKeyPrefix } from '../settings/server-keys.ts';
import type { Role } from '../settings/role.ts';
import type { Settings } from '../../base/input/settings-file.ts';
import { ensureTopicOnBroker } from '../traffic/provide-topic.ts';
import { topic, trafficTopic, type Trial } from '../trial/trial.ts';

/** The time after a broker's start during which it deletes no files. */
const firstDeletionMs = 60_000;

const updateConfig: Readonly<Record<Role, number>> = {
  namesrv: RequestCode.UPDATE_NAMESRV_CONFIG,
  controller: RequestCode.UPDATE_CONTROLLER_CONFIG,
  broker: RequestCode.UPDATE_BROKER_CONFIG,
};

export async function updateLiveConfig(
  trial: Trial,
  servers: readonly PlannedServer[],
  settings: Settings,
): Promise<void> {
  for (const { role } of servers) assertKnownKeys(role, settings);
  for (const [given, value] of Object.entries(settings)) {
    const key = stripCustomKeyPrefix(given);
    const body = Buffer.from(`${key}=${value}\n`);
    for (const server of servers.filter(({ process }) => trial.cluster.process(process).state === 'running')) {
      const { code, remark } = await trial.ask(server, { code: updateConfig[server.role], body });
      if (code !== 0) throw new ConditionFailure(`${server.name} refuses ${key}=${value}: ${code} ${remark}`);
      trial.cluster.noteLiveChange(server, { [key]: value });
    }
  }
}

/** Sets the permission of the traffic's topic, like `updateTopicPerm`: 4 is read-only, and 6 is read-write. */
export async function setTopicPermission(trial: Trial, perm: number): Promise<void> {
  await trial.operator.createTopic(plannedAddress(await trial.master()), { ...trial.topicConfig, perm });
  trial.permittedSinceMs = perm === trafficTopic.perm ? Date.now() : Infinity;
}

export async function wipeWritePermission(trial: Trial): Promise<void> {
  const { cluster, operator, group } = trial;
  trial.permittedSinceMs = Infinity;
  for (const address of cluster.addresses('namesrv')) await operator.wipeWritePerm(address, group);
}

/** Makes a broker delete expired commit log files, and resolves when it has deleted some and deletes no more. */
export async function deleteOldMessages(trial: Trial, server: PlannedServer): Promise<void> {
  const { code, remark } = await trial.ask(server, { code: RequestCode.DELETE_EXPIRED_COMMITLOG });
  if (code !== 0) throw new ConditionFailure(`${server.name} refused to delete messages: ${code} ${remark}`);
  // Wait for two cleaning rounds without a change, because Apache's broker deletes at most ten files in each round.
  const quietMs = 2 * brokerIntervalMs(trial, 'cleanResourceInterval');
  let last = { minOffset: 0, sinceMs: Date.now() };
  const look = async () => {
    const { minOffset } = await fetchLogOffsetRange(trial, server);
    if (minOffset !== last.minOffset) last = { minOffset, sinceMs: Date.now() };
    return last;
  };
  const isDone = () => last.minOffset > 0 && Date.now() - last.sinceMs >= quietMs;
  const deadlineMs = firstDeletionMs + quietMs + trial.within('online').deadlineMs;
  await until(`${server.name} deletes old messages`, look, isDone, { deadlineMs, pollMs: 500 });
}

/** Creates the traffic's topic on the slaves. Without controller mode they would copy it only once a minute. */
export async function createTopicOnSlaves(trial: Trial): Promise<void> {
  const slaves = await trial.slaves();
  await Promise.all(slaves.map((slave) => trial.operator.createTopic(plannedAddress(slave), trial.topicConfig)));
}

/** Makes a replaced master register again as master, and asserts that no NameServer lists it as the master. */
export async function assertOldMasterStaysUnlisted(trial: Trial, server: PlannedServer): Promise<void> {
  // Creating a topic makes a broker register, even if it has no replica left that could confirm the change.
  const newTopic = { topicName: `${topic}-of-the-old-master`, readQueueNums: 1, writeQueueNums: 1, perm: 6 };
  await ensureTopicOnBroker(trial.operator, plannedAddress(server), newTopic, trial.within('switch'));
  const isOther = (views: readonly NamesrvGroupView[]) =>
    views.every(({ master }) => master !== plannedAddress(server));
  const span = { ...trial.within('quiet'), id: 'new-master-stays-listed' };
  await assertHoldsThroughout('the NameServers keep the new master', () => trial.listings(), isOther, span);
}
