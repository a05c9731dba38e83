import { type Violation, violationsOf } from '../check/ledger.ts';
import { calmTimesOf } from '../assertions/calm-times.ts';
import { ConditionFailure } from '../../base/errors.ts';
import { until } from '../../base/waiting/until.ts';
import { nameAt } from '../trial/descriptions.ts';
import { topic, type Trial } from '../trial/trial.ts';

/** Where each queue of the traffic ends on a broker. */
async function endsOn({ operator }: Trial, address: string): Promise<ReadonlyMap<number, number>> {
  const stats = await operator.topicStats(address, topic);
  return new Map(stats.map(({ queue, maxOffset }) => [queue.queueId, maxOffset]));
}

/** Queues of which a slave in sync does not come to have for consumers what its master has now. */
export async function withheldBySlaves(trial: Trial): Promise<Violation[]> {
  const { cluster, controllers, group, isElected, traffic } = trial;
  // Without a majority of controllers nobody tells who is in sync.
  if (!isElected || cluster.running('controller').length * 2 <= controllers.length) return [];
  if (calmTimesOf(trial).at(-1)?.untilMs !== Infinity) return [];
  const { address } = await trial.listedMaster();
  const wanted = await endsOn(trial, address);
  const seen: { lacking: readonly object[] } = { lacking: [] };
  const look = async () => {
    // Who cannot follow leaves the set, and need not have it.
    const members = (await cluster.observer.record(group))?.inSyncReplicas ?? [];
    const slaves = members.filter(({ brokerAddress }) => brokerAddress !== address);
    const lacking = slaves.map(async ({ brokerAddress }) => {
      // The statistics of a topic would have to wait until the slave has copied its configuration, which takes RocketMQ 12 s.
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
