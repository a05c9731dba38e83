import { ConditionFailure } from '../../base/errors.ts';
import { until } from '../../base/waiting/until.ts';
import {
  controllersOf,
  isFaultFree,
  isRunning,
  replicasOf,
  type WatchedGroup,
} from '../assertions/group/watched-group.ts';
import { type Violation, violationsFromRows } from '../judge/history/ledger.ts';

/** Checks that every in-sync slave eventually serves each queue up to the master's current max offset. */
export async function checkSlaveQueueEnds(group: WatchedGroup, masterAddress: string): Promise<Violation[]> {
  const { observer, traffic } = group;
  const controllers = controllersOf(group);
  // Without a majority of controllers, the SyncStateSet cannot be queried.
  const hasMajority = controllers.filter(isRunning).length * 2 > controllers.length;
  if (traffic === null || group.roles !== 'elected' || !hasMajority || !isFaultFree(group)) return [];
  const queues = await observer.operator.topicStats(masterAddress, traffic.topic);
  const behindOn = async (address: string) => {
    const slave = replicasOf(group).find((replica) => replica.address === address)?.name ?? address;
    // Ask for offsets, not topic statistics: those need the topic's configuration, which an Apache RocketMQ slave
    // takes 12 s to copy.
    const ends = queues.map(async ({ queue: { queueId }, maxOffset: wanted }) => {
      const end = await observer.operator.maxOffset(address, traffic.topic, queueId);
      return { slave, queueId, end, wanted };
    });
    return (await Promise.all(ends)).filter(({ end, wanted }) => end < wanted);
  };
  const seen: { lacking: readonly object[] } = { lacking: [] };
  const look = async () => {
    // Reread the set on each poll: a slave that falls behind leaves it, and is then exempt.
    const members = (await observer.record(group.name))?.inSyncReplicas ?? [];
    const slaves = members.map(({ brokerAddress }) => brokerAddress).filter((address) => address !== masterAddress);
    seen.lacking = (await Promise.all(slaves.map(behindOn))).flat();
    return seen.lacking;
  };
  const none = (lacking: readonly object[]) => lacking.length === 0;
  try {
    await until(`slaves serve ${traffic.topic} as their master does`, look, none, {
      deadlineMs: group.deadlines.online,
    });
    return [];
  } catch (thrown) {
    if (!(thrown instanceof ConditionFailure) || seen.lacking.length === 0) throw thrown;
    return violationsFromRows(
      'slave-ends',
      seen.lacking,
      'queues of in-sync slaves lack messages that their master serves',
    );
  }
}
