// Damage that is done to a running cluster without the lab's knowledge, so that no fault of the scenario excuses a
// failure.
import assert from 'node:assert/strict';
import { closeSync, globSync, openSync, readFileSync, writeFileSync, writeSync } from 'node:fs';
import path from 'node:path';
import { deletedTopicName } from '../../../lab/assertions/metadata/deleted-topic.ts';
import { readOnlyUserName } from '../../../lab/assertions/metadata/read-only-user.ts';
import { logFolder } from '../../../lab/assertions/replication/replica-logs.ts';
import { epochFileOf } from '../../../lab/assertions/replication/epoch-file.ts';
import { foreignMasterSettings } from '../../../lab/cluster/stranger.ts';
import { segmentFiles } from '../../../lab/traffic/commit-log.ts';
import { ensureTopicOnBroker } from '../../../lab/traffic/provide-topic.ts';
import { topic, type Trial } from '../../../lab/trial/trial.ts';
import { resolveOneServer } from '../../../lab/trial/who.ts';

export type Damage = (trial: Trial) => Promise<void> | void;

export async function replaceSlaveWithEmptyBroker(trial: Trial): Promise<void> {
  const server = await resolveOneServer(trial, 'the slave');
  const prepared = trial.cluster.prepared(server.name);
  await prepared.process.kill();
  prepared.reconfigure({
    config: foreignMasterSettings(prepared.config, 'empty', path.join(prepared.folder, 'empty')),
  });
  await trial.cluster.mend(server);
}

export async function createDeletedTopicAgain(trial: Trial): Promise<void> {
  const config = { topicName: deletedTopicName, readQueueNums: 1, writeQueueNums: 1, perm: 6 };
  // The master is first, or a slave would drop the topic with its next copy.
  for (const server of [await trial.master(), ...(await trial.slaves())])
    await ensureTopicOnBroker(trial.operator, trial.cluster.addressOf(server), config, trial.within('switch'));
}

export async function wipeWritePermissionOnLastNamesrv({ cluster, group, operator }: Trial): Promise<void> {
  await operator.wipeWritePerm(cluster.addresses('namesrv').at(-1)!, group);
}

export async function letReaderSend({ cluster, operator, replicas }: Trial): Promise<void> {
  const entries = [{ resource: `Topic:${topic}`, actions: ['Pub', 'Sub', 'Get'], decision: 'Allow' }];
  for (const server of replicas)
    await operator.updateAcl(cluster.addressOf(server), {
      subject: `User:${readOnlyUserName}`,
      policies: [{ entries }],
    });
}

export function emptyEpochFiles(trial: Trial): void {
  for (const server of trial.replicas) writeFileSync(epochFileOf(trial, server), '0\n0\n');
}

/** Where the body of a record with IPv4 addresses begins. */
const bodyAt = 88;

export function garbleFirstMessages(trial: Trial): void {
  for (const server of trial.replicas) garble(segmentFiles(logFolder(trial, server))[0]!.file, bodyAt);
}

export async function garbleLogOfFollowingController(trial: Trial): Promise<void> {
  const { controllerStorePath } = trial.cluster.configOf(await resolveOneServer(trial, 'a following controller'));
  const [data] = segmentFiles(...globSync(path.join(String(controllerStorePath), 'dledger-*', 'data')));
  const position = readFileSync(data!.file).indexOf(trial.group);
  assert.ok(position >= 0, 'the log of the controller names the group');
  garble(data!.file, position);
}

function garble(file: string, position: number): void {
  const descriptor = openSync(file, 'r+');
  try {
    writeSync(descriptor, '####', position);
  } finally {
    closeSync(descriptor);
  }
}
