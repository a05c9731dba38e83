import { type Violation, violationsOf } from '../judge/history/ledger.ts';
import { faultFreePeriodsOf } from '../assertions/messages/fault-free-periods.ts';
import { ConditionFailure } from '../../base/errors.ts';
import { until } from '../../base/waiting/until.ts';
import { nameAt } from '../trial/descriptions.ts';
import { topic, type Trial } from '../trial/trial.ts';

async function endsOn({ operator }: Trial, address: string): Promise<ReadonlyMap<number, number>> {
  const stats = await operator.topicStats(address, topic);
  return new Map(stats.map(({ queue, maxOffset }) => [queue.queueId, maxOffset]));
}

/** Checks that every in-sync slave eventually serves each queue up to the master's current max offset. */
export async function checkSlaveQueueEnds(trial: Trial): Promise<Violation[]> {
  const { cluster, controllers, group, isElected, traffic } = trial;
  // Without a majority of controllers, the SyncStateSet cannot be queried.
  if (!isElected || cluster.running('controller').length * 2 <= controllers.length) return [];
  if (faultFreePeriodsOf(trial).at(-1)?.untilMs !== Infinity) return [];
  const { address } = await trial.listedMaster();
  const wanted = await endsOn(trial, address);
  const seen: { lacking: readonly object[] } = { lacking: [] };
  const look = async () => {
    // Reread the set on each poll: a slave that falls behind leaves it, and is then exempt.
    const members = (await cluster.observer.record(group))?.inSyncReplicas ?? [];
    const slaves = members.filter(({ brokerAddress }) => brokerAddress !== address);
    const lacking = slaves.map(async ({ brokerAddress }) => {
      // Ask for offsets, not topic statistics: those need the topic's configuration, which an Apache RocketMQ slave
      // takes 12 s to copy.
      const endOf = async (queueId: number) =>
        [queueId, await trial.operator.maxOffset(brokerAddress, topic, queueId)] as const;
      const ends = new Map(await Promise.all([...wanted.keys()].map(endOf)));
      const behind = [...wanted].filter(([queueId, end]) => (ends.get(queueId) ?? 0) < end);
      return behind.map(([queueId, end]) => ({
        slave: nameAt(trial, brokerAddress),
        queueId,
        end: ends.get(queueId) ?? 0,
        wanted: end,
      }));
    });
    return (seen.lacking = (await Promise.all(lacking)).flat());
  };
  const none = (lacking: readonly object[]) => lacking.length === 0;
  try {
    await until(`slaves serve ${traffic.topic} as their master does`, look, none, trial.within('online'));
    return [];
  } catch (thrown) {
    if (!(thrown instanceof ConditionFailure) || seen.lacking.length === 0) throw thrown;
    return violationsOf('slave-ends', seen.lacking, 'queues of in-sync slaves lack messages that their master serves');
  }
}
