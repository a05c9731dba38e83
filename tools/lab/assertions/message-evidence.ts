import { MASTER_ID } from '../../../reference-impl/remoting/bodies/broker-data.ts';
import { confirmed, type Evidence, checkHistory, type LossWindow } from '../check/checker.ts';
import type { Attempt, Delivery } from '../check/ledger.ts';
import { overwrittenKeys } from '../check/overwritten.ts';
import { ConditionFailure, Inconclusive, NotYet } from '../../base/errors.ts';
import { until } from '../../base/waiting/until.ts';
import { isOn } from '../../base/input/settings-file.ts';
import { drainBroker } from '../traffic/drain.ts';
import type { Trial } from '../trial/trial.ts';
import { calmTimesOf } from './calm-times.ts';
import { memberLogs } from './member-logs.ts';
import { haveCaughtUp } from './replica-logs.ts';

/**
 * Stops the traffic of a trial and collects what became of its messages, once the master gives out and the replicas in sync
 * have what they must, or as it is at the deadline.
 */
export async function messageEvidence(trial: Trial, mayLose: readonly LossWindow[]): Promise<Evidence> {
  await trial.traffic.stop();
  const { attempts, progress } = trial.traffic.ledger;
  const { given: deliveries, filtered } = trial.traffic;
  const { cluster, isElected, replicas } = trial;
  const givesOutSafely = isElected && replicas.every((one) => isOn(cluster.configOf(one).allAckInSyncStateSet));
  const ledger = { attempts, deliveries, progress, calm: calmTimesOf(trial), mayLose, givesOutSafely, filtered };
  const masterAlone = (readable: readonly Delivery[]) => ({ ...ledger, readable, replicas: [] });
  const seen: { readable: readonly Delivery[] | null } = { readable: null };
  let pollsAfterLoss = 10;
  // Consumers see what is confirmed by every replica: the last messages may become visible a moment later.
  const poll = async () => {
    seen.readable = await readableNow(trial);
    const late = checkHistory(masterAlone(seen.readable)).violations.filter(({ check }) => comeLate.has(check));
    const lost = (late.find(({ check }) => check === 'no-acknowledged-loss')?.rows ?? []) as readonly Attempt[];
    // One overwritten message decides the verdict. The remaining polls only make the count exact.
    if (overwrittenKeys(lost, seen.readable).size > 0 && pollsAfterLoss-- <= 0) return [];
    return late.map(({ text }) => text);
  };
  const none = (lost: readonly string[]) => lost.length === 0;
  try {
    await until('every acknowledged message is readable', poll, none, { ...trial.within('switch'), pollMs: 200 });
  } catch (thrown) {
    // What is lost is for the checker to report, unless nobody could read anything.
    if (seen.readable === null || !(thrown instanceof ConditionFailure || (await isAtRest(trial, thrown))))
      throw thrown;
  }
  const readable = seen.readable!;
  const master = await trial.listedMaster();
  const visited = { operator: trial.operator, brokerName: trial.group, brokerId: MASTER_ID, address: master.address };
  return {
    ...masterAlone(readable),
    filteredNow: await trial.traffic.filteredBy(visited),
    replicas: await memberLogs(trial, confirmed(attempts, readable)),
  };
}

/** Whether only the machine was too busy for a verdict, and every replica has the same log by now: nothing more will become visible. */
async function isAtRest(trial: Trial, thrown: unknown): Promise<boolean> {
  if (!(thrown instanceof Inconclusive)) return false;
  return await haveCaughtUp(trial).then(
    () => true,
    () => false,
  );
}

/** What such a check misses may become visible yet. */
const comeLate: ReadonlySet<string> = new Set(['no-acknowledged-loss', 'given-out-stays']);

/** Everything that the master in the route gives out. */
async function readableNow(trial: Trial): Promise<readonly Delivery[]> {
  const { operator, traffic, group } = trial;
  const [view] = await trial.routes();
  if (!view?.master) throw new NotYet('The NameServer lists no master to read from.');
  const from = { topic: traffic.topic, brokerName: group, address: view.master, consumer: 'verdict' };
  return await drainBroker(operator, from);
}
