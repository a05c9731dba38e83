import { RequestCode } from '../../../reference-impl/remoting/codes.ts';
import { logEnds } from '../assertions/log-files.ts';
import type { GroupView } from '../cluster/observer.ts';
import { addressOf, type PlannedServer } from '../cluster/plan-servers.ts';
import { ConditionFailure } from '../../base/errors.ts';
import { throughout, until } from '../../base/waiting/until.ts';
import { assertKnownKeys, keyInFile } from '../settings/server-keys.ts';
import type { Role } from '../settings/role.ts';
import type { Settings } from '../../base/input/settings-file.ts';
import { topic, trafficTopic, type Trial } from '../trial/trial.ts';

/** Brokers delete nothing in their first minute. */
const firstDeletionMs = 60_000;

const updateConfig: Readonly<Record<Role, number>> = {
  namesrv: RequestCode.UPDATE_NAMESRV_CONFIG,
  controller: RequestCode.UPDATE_CONTROLLER_CONFIG,
  broker: RequestCode.UPDATE_BROKER_CONFIG,
};

/** Changes keys of running servers (`updateBrokerConfig` and its like). */
export async function setOn(trial: Trial, servers: readonly PlannedServer[], settings: Settings): Promise<void> {
  for (const { role } of servers) assertKnownKeys(role, settings);
  for (const [given, value] of Object.entries(settings)) {
    const key = keyInFile(given);
    const body = Buffer.from(`${key}=${value}\n`);
    for (const server of servers.filter(({ process }) => trial.cluster.process(process).state === 'running')) {
      const { code, remark } = await trial.ask(server, { code: updateConfig[server.role], body });
      if (code !== 0) throw new ConditionFailure(`${server.name} refuses ${key}=${value}: ${code} ${remark}`);
      trial.cluster.noteLiveChange(server, { [key]: value });
    }
  }
}

/** Sets who may use the topic of the traffic: 4 who reads, 6 also who writes (`updateTopicPerm`). */
export async function setTopicPermission(trial: Trial, perm: number): Promise<void> {
  await trial.operator.createTopic(addressOf(await trial.master()), { ...trafficTopic, perm });
}

/** Takes the group out of service for producers, at every NameServer (`wipeWritePerm`). */
export async function wipeWrites({ cluster, operator, group }: Trial): Promise<void> {
  for (const address of cluster.addresses('namesrv')) await operator.wipeWritePerm(address, group);
}

/** Has a broker delete what is old; resolves when its log, which began with its first message, has lost its first files. */
export async function deleteOldMessages(trial: Trial, server: PlannedServer): Promise<void> {
  const { code, remark } = await trial.ask(server, { code: RequestCode.DELETE_EXPIRED_COMMITLOG });
  if (code !== 0) throw new ConditionFailure(`${server.name} refused to delete messages: ${code} ${remark}`);
  const look = async () => (await logEnds(trial, server)).minOffset;
  const deadlineMs = firstDeletionMs + trial.within('online').deadlineMs;
  await until(`${server.name} deletes old messages`, look, (minOffset) => minOffset > 0, { deadlineMs, pollMs: 500 });
}

/** Without controller mode a new slave copies topics once a minute: it serves the traffic's topic from now on. */
export async function giveTopicToSlaves(trial: Trial): Promise<void> {
  const slaves = await trial.slaves();
  await Promise.all(slaves.map((slave) => trial.operator.createTopic(addressOf(slave), trafficTopic)));
}

/** This replica registers with every NameServer again, as the master that it takes itself for: none lists it as that. */
export async function registerAgain(trial: Trial, server: PlannedServer): Promise<void> {
  // A broker registers with each new topic.
  const newTopic = { topicName: `${topic}-of-the-old-master`, readQueueNums: 1, writeQueueNums: 1, perm: 6 };
  await trial.operator.createTopic(addressOf(server), newTopic);
  const isOther = (views: readonly GroupView[]) => views.every(({ master }) => master !== addressOf(server));
  const span = { ...trial.within('quiet'), id: 'new-master-stays-listed' };
  await throughout('the NameServers keep the new master', () => trial.listings(), isOther, span);
}
