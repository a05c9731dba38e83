import { injectFaultIntoAll } from '../../lab/actions/faults/faults.ts';
import { recoverServers, recoveryVariants } from '../../lab/actions/faults/recovery.ts';
import { assertMessagesKept } from '../../lab/assertions/messages/acknowledged-messages.ts';
import { assertOneControllerGroup } from '../../lab/assertions/controllers/controllers.ts';
import { awaitGroupOnline } from '../../lab/assertions/roles/group.ts';
import { awaitFailover } from '../../lab/assertions/roles/masters.ts';
import { availableParallelism } from 'node:os';
import type { FaultName } from '../../lab/faults/faults.ts';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { readProfile } from '../../lab/settings/profile.ts';
import type { Targets } from '../../lab/targets/targets.ts';
import { readTopology } from '../../lab/settings/topology.ts';
import type { ProducerPace } from '../../lab/traffic/traffic.ts';
import { Trial } from '../../lab/trial/trial.ts';
import { medianMinMaxRow, formatBenchTable } from './table.ts';

export interface FailoverBenchOptions {
  /** The targets, which must already be prepared. They are measured one after another. */
  readonly targets: readonly Targets[];
  readonly profile: string;
  readonly runs: number;
}

const topology = readTopology('nameservers/three-controllers', 'brokers/controller-mode');
// The producer's pace. Its window of sends in flight must hold every send that a dead broker leaves unanswered, or the
// benchmark would measure a full window instead of the failover.
const pace: ProducerPace = { rate: 100, window: 4096, pollNameServerInterval: 100, tickMs: 20 };

/** A fault, and the servers that get it simultaneously. */
interface Loss {
  readonly who: readonly string[];
  readonly fault: FaultName;
}

const losses: Readonly<Record<string, Loss>> = {
  'master killed': { who: ['the master'], fault: 'killed' },
  'master frozen': { who: ['the master'], fault: 'paused' },
  'master and controller leader killed': { who: ['the master', 'the leading controller'], fault: 'killed' },
};

/**
 * Fails the master `runs` times for each kind of fault, and prints the median failover times. Throws if an acknowledged
 * message is lost, or if no replica takes over within the profile's deadline.
 */
export async function benchFailover({ targets, profile, runs }: FailoverBenchOptions): Promise<void> {
  console.log(
    `Time from the loss of a master to the first send acknowledged by another replica, ${runs} runs each, profile ${profile}.`,
  );
  console.log(
    `Pair with allAckInSyncStateSet, three controllers, one NameServer; ${availableParallelism()} cores. One producer, ` +
      `${pace.rate} sends/s, without retries; it polls routes every ${pace.pollNameServerInterval} ms.`,
  );
  const rows: string[][] = [];
  for (const target of targets) {
    for (const [what, loss] of Object.entries(losses)) {
      const times = await measure(target, profile, runs, loss);
      rows.push(medianMinMaxRow(`${target.new.version}: ${what}`, times));
      console.log(`measured: ${target.new.version}, ${what}: ${times.join(', ')} ms; no acknowledged message was lost`);
    }
  }
  console.log(`\n${formatBenchTable(['failover', 'median ms', 'least', 'most'], rows)}`);
}

async function measure(targets: Targets, profile: string, runs: number, { who, fault }: Loss): Promise<number[]> {
  await using folder = await temporaryFolder();
  await using trial = await Trial.start({
    topology,
    targets,
    profile: readProfile(profile),
    seed: 1,
    evidenceFolder: folder.path,
    config: { broker: { allAckInSyncStateSet: true } },
    observe: () => undefined,
  });
  await assertOneControllerGroup(trial);
  await awaitGroupOnline(trial);
  await trial.startTraffic(['new'], pace);
  const times: number[] = [];
  for (let run = 0; run < runs; run++) {
    await trial.traffic.awaitAcknowledged();
    await injectFaultIntoAll(trial, who, fault);
    times.push(await awaitFailover(trial));
    await recoverServers(trial, 'every controller', {});
    await assertOneControllerGroup(trial);
    await recoverServers(trial, 'the old master', recoveryVariants[' as a slave']!);
  }
  await assertMessagesKept(trial);
  return times;
}
