import assert from 'node:assert/strict';
import { globSync, readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import { type Deadline, until } from '../../../base/waiting/until.ts';
import { temporaryFolder } from '../../machine/folders.ts';
import { type Profile, readProfile } from '../../settings/profile.ts';
import type { Target } from '../../targets/target.ts';
import { awaitCondition } from '../conditions/await-condition.ts';
import { createLoadTopic, topic } from '../load/load-topic.ts';
import { UpgradeLoad } from '../load/upgrade-load.ts';
import type { UpgradePlan } from '../plan-file.ts';
import { PlanRunner } from '../run/plan-runner.ts';
import type { PlanEvent } from '../run/plan-result.ts';
import { isRunning, processOf, type Site, type SiteMember, awaitGroupMaster } from '../site.ts';
import { randomBytes } from 'node:crypto';
import { createProducer } from '../../../../reference-impl/client/producer.ts';
import { epochFiles } from '../stores/stores.ts';
import { senderIntervals } from '../../traffic/sender.ts';
import { actionText } from '../verbs/verbs.ts';
import { prepareClusterSite } from './cluster-site.ts';
import { roleModeOf } from '../../cluster/cluster-server.ts';

const profile: Profile = readProfile('compressed');
const deadline: Deadline = { deadlineMs: profile.deadlines.online };
/** Small enough for the traffic to fill a file within seconds. */
const mappedFileSizeCommitLog = 64 * 1024;
const proofMessages = 20;

/**
 * Runs upgrade, failover, rollback, expiry, upgrade and failover under traffic. The first upgrade ends before the point
 * of no return, and neither runs a harmful step.
 */
export async function makeRoundTrip(plan: UpgradePlan, from: Target, to: Target): Promise<void> {
  await using folder = await temporaryFolder();
  const { start } = plan;
  const shape = {
    namesrvs: start.controllersMove ? 2 : start.namesrvsLeast,
    controllers: start.controllersJoin ? 3 : 1,
    groups: 1,
    replicas: start.roles === 'dledger' ? 3 : 2,
  };
  const config = { broker: { mappedFileSizeCommitLog, allAckInSyncStateSet: true } };
  const cluster = { profile, seed: 1, evidenceFolder: folder.path, config };
  await using started = await prepareClusterSite({ plan, shape, from, to, cluster });
  await started.cluster.startAll({ profile, heldBack: started.site.heldBack });
  const { site } = started;
  const groups = site.groups(false);
  await awaitCondition('online', site, groups, profile);
  for (const group of groups) await createLoadTopic(site, group, profile);
  for (const seed of [1, 2]) {
    const isFirst = seed === 1;
    const traffic = { site, plan, topic, seed, rate: 40, deadline };
    await using load = await UpgradeLoad.start({
      discardedAtMs: new Map(),
      ...traffic,
      evidenceFolder: path.join(folder.path, `load-${seed}`),
    });
    await load.awaitFlow(groups, proofMessages);
    let firstStop: Promise<string | null | undefined> | undefined;
    const onEvent = (event: PlanEvent) => {
      const isStop = event.kind === 'rollback started' && event.title.endsWith(actionText({ verb: 'stop', of: null }));
      if (isStop && start.roles === 'fixed' && start.controller !== 'none')
        firstStop ??= site.cluster.observer.record(groups[0]!).then((record) => record?.masterAddress, String);
    };
    const runner = await PlanRunner.prepare({ site, plan, load, deadlines: profile.deadlines, onEvent });
    const end = runner.script.findIndex(({ harm, noReturn }) => harm !== null || (isFirst && noReturn !== null));
    const { steps } = await runner.run(end === -1 ? undefined : end);
    assert.equal(steps.at(-1)?.reason ?? null, null, `upgrade ${seed}, step ${steps.length}: ${steps.at(-1)?.reason}`);
    for (const group of runningGroups(site)) await failOver(site, group);
    if (end === -1) await load.awaitFlow(runningGroups(site), proofMessages);
    if (isFirst || end !== -1) {
      const epoch = await masterEpochOf(site, plan);
      await runner.rollBack();
      assert.ok((await masterEpochOf(site, plan)) >= epoch, 'the controllers are back in an epoch that brokers ignore');
      // The reference server survives both mistakes, but Apache's may not.
      if (firstStop !== undefined)
        assert.equal(await firstStop, runner.masters.get(groups[0]!)!.address, 'a broker stops under another master');
      if (start.roles !== 'elected') assert.deepEqual(site.brokers.flatMap(epochFiles), [], 'epochs are left behind');
      await load.awaitFlow(groups, proofMessages);
    }
    const { lost, violations, skipped, text } = await load.checkMessages();
    assert.deepEqual({ seed, lost, violations, skipped }, { seed, lost: [], violations: [], skipped: 0 }, text);
    for (const group of runningGroups(site)) await awaitEqualLogs(site, group);
    if (isFirst) for (const group of groups) await expireMessages(site, group);
  }
}

const runningGroups = (site: Site) => [...new Set(site.brokers.filter(isRunning).map(({ group }) => group!))];

async function masterEpochOf(site: Site, { start }: UpgradePlan): Promise<number> {
  if (start.roles !== 'elected') return 0;
  const poll = () => site.cluster.observer.record(site.groups(false)[0]!);
  return (await until('the controllers know the group', poll, Boolean, deadline))!.masterEpoch;
}

/** Kills the master and starts it again. With fixed roles, no other replica takes over. */
async function failOver(site: Site, group: string): Promise<void> {
  const master = await awaitGroupMaster(site, group, deadline);
  await awaitCondition('topics known', site, [group], profile);
  await processOf(master).kill();
  const isAnother = (now: SiteMember) => now !== master;
  if (roleModeOf(master.prepared.config) !== 'fixed')
    await until('another replica is master', () => site.servingMaster(group), isAnother, deadline);
  await startAll(site, [master]);
}

async function startAll(site: Site, replicas: readonly SiteMember[]): Promise<void> {
  const [{ group, prepared }] = replicas as [SiteMember];
  for (const replica of replicas) await processOf(replica).start();
  for (const condition of ['serves', 'online'] as const) await awaitCondition(condition, site, [group!], profile);
  if (roleModeOf(prepared.config) === 'elected') await awaitCondition('in the SyncStateSet', site, [group!], profile);
}

const logFilesOf = ({ storeFolder }: SiteMember) =>
  globSync(['commitlog/*', 'dledger-*/data/*'], { cwd: storeFolder! })
    .map((file) => path.join(storeFolder!, file))
    .filter((file) => readFileSync(file).some(Boolean))
    .toSorted();

async function awaitEqualLogs(site: Site, group: string): Promise<void> {
  const logOf = (replica: SiteMember) => Buffer.concat(logFilesOf(replica).map((file) => readFileSync(file)));
  const poll = () => {
    const logs = site.replicas(group).filter(isRunning).map(logOf);
    return logs.every((log) => log.length > 0 && log.equals(logs[0]!));
  };
  await until(`the replicas of ${group} have equal logs`, poll, Boolean, deadline);
}

/** A broker deletes nothing in its first minute, so the files are deleted for it while it is stopped. */
async function expireMessages(site: Site, group: string): Promise<void> {
  const master = await awaitGroupMaster(site, group, deadline);
  const replicas = [...site.replicas(group).filter((replica) => isRunning(replica) && replica !== master), master];
  await fillLogFile(site, master);
  await awaitEqualLogs(site, group);
  for (const replica of replicas) await processOf(replica).stop(profile.deadlines.stop);
  for (const replica of replicas) for (const file of logFilesOf(replica).slice(0, -1)) rmSync(file);
  await startAll(site, replicas.toReversed());
}

/** Two of these messages do not fit into one file, so the last file holds none of the earlier traffic. */
async function fillLogFile(site: Site, { address, group }: SiteMember): Promise<void> {
  const queue = { topic: 'Filler', brokerName: group!, queueId: 0 };
  await site.cluster.operator.createTopic(address, {
    topicName: queue.topic,
    readQueueNums: 1,
    writeQueueNums: 1,
    perm: 6,
  });
  await using producer = createProducer({
    ...site.cluster.clientOptions('new'),
    ...senderIntervals,
    producerGroup: 'Filler',
  });
  const send = () => producer.send(queue, { body: randomBytes(mappedFileSizeCommitLog / 2) });
  for (let i = 0; i < 2; i++) await until('a message is stored', send, ({ kind }) => kind === 'SEND_OK', deadline);
}
