import path from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { WorkloadCheck } from '../assertions/messages/workload-check.ts';
import { prepareTargets } from '../cluster/prepare-targets.ts';
import { labClientOptions } from '../cluster/client-options.ts';
import { awaitFirstMasters } from '../cluster/start-order.ts';
import { createFaultyProcess } from '../faults/faulty-server.ts';
import { reserveBrokerPort } from '../machine/ports.ts';
import { copyTree, listTreeFiles } from '../machine/sparse-copy.ts';
import { settingsForFile } from '../settings/server-keys.ts';
import type { Trial } from '../trial/trial.ts';
import { workloadPartsForRelease } from '../traffic/workload/kinds.ts';
import { Workload } from '../traffic/workload/workload.ts';

/** The number of bursts of messages that the old release is sent, which is enough to fill several small log files. */
const bursts = 40;

/**
 * Starts the replicas, which must not have been started yet, on stores that the run's old release has written. Each
 * gets a copy of the same store, as after an upgrade in which the slaves had caught up. Their first epoch then begins
 * at the end of the old log.
 */
export async function startOnUpgradedStores(trial: Trial): Promise<void> {
  const { cluster, replicas, options, group } = trial;
  await writeOldStore(trial);
  const [source, ...copies] = replicas.map((server) => String(cluster.configOf(server).storePathRootDir));
  const files = await listTreeFiles(source!);
  for (const copy of copies) await copyTree(files.map(({ name }) => [path.join(source!, name), path.join(copy, name)]));
  await cluster.mend(replicas[0]!);
  await awaitFirstMasters(cluster.observer, [group], options.profile.deadlines.switch);
  await Promise.all(replicas.slice(1).map((server) => cluster.mend(server)));
}

async function writeOldStore(trial: Trial): Promise<void> {
  const {
    cluster,
    replicas,
    options: { targets, profile, seed, evidenceFolder },
    observe,
  } = trial;
  const first = cluster.prepared(replicas[0]!.name);
  const target = targets.of('broker', 'old');
  await prepareTargets([target]);
  const listenPort = await reserveBrokerPort();
  const listens = `127.0.0.1:${listenPort}`;
  const settings = {
    ...first.config,
    listenPort,
    brokerIP1: '127.0.0.1',
    namesrvAddr: cluster.addresses('namesrv').join(';'),
  };
  await using old = first.cloneWith({
    name: 'broker-old-0',
    target,
    folder: `${first.folder}-old`,
    config: settingsForFile('broker', ['old', target.rocketmq ?? 'old'], settings),
    serves: [{ role: 'broker', listens }],
    launcher: undefined,
    note: () => undefined,
  });
  const process = createFaultyProcess(old.process, profile.deadlines);
  await process.start();
  {
    await using workload = await Workload.start({
      client: labClientOptions(cluster, cluster.addresses('namesrv'), 'old'),
      brokers: [listens],
      // Send no transactional messages: the producer that could answer the broker's checks of them ends with this
      // function.
      parts: workloadPartsForRelease('old', ['transactional']),
      seed,
      name: 'before-upgrade',
      evidenceFolder,
      deadline: trial.within('online'),
    });
    await workload.awaitAcknowledged(workload.kinds);
    for (let i = 0; i < bursts; i++) await Promise.all([workload.burst(), delay(20)]);
    await workload.pause();
    trial.with(WorkloadCheck).earlierSends = workload.sends;
    observe(
      'old store',
      workload.sends.length,
      `${target.name} was sent ${workload.sends.length} messages before the upgrade`,
    );
  }
  await process.stop();
}
