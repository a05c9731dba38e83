import { defineCheck, lacksTrafficTopic, lastPoll } from './check.ts';
import { isFaultFree } from '../group/group-evidence.ts';
import { serverNameAtAddress } from '../../trial/descriptions.ts';

export const slaveEnds = defineCheck({
  id: 'slave-ends',
  class: 'liveness',
  expects: 'in-sync slaves serve the same messages as their master',
  symptom: 'queues of in-sync slaves lack messages that their master serves',
  async observe(trial, master) {
    const { operator, controllers } = trial;
    if (!trial.isElected) return { skipped: 'the group has no SyncStateSet' };
    // Without a majority of controllers, the SyncStateSet cannot be queried.
    const hasMajority = controllers.filter(({ isRunning }) => isRunning).length * 2 > controllers.length;
    if (!hasMajority || !isFaultFree(trial)) return { skipped: 'a fault lasts' };
    const lacks = await lacksTrafficTopic(trial, master);
    if (lacks !== null) return lacks;
    const { topic } = trial.traffic;
    const queues = await operator.topicStats(master.address, topic);
    // Ask for offsets, not topic statistics: those need the topic's configuration, which an Apache RocketMQ slave
    // takes 12 s to copy.
    const endsOn = (address: string) =>
      queues.map(async ({ queue: { queueId }, maxOffset: wanted }) => ({
        slave: serverNameAtAddress(trial, address),
        queueId,
        end: await operator.maxOffset(address, topic, queueId),
        wanted,
      }));
    const look = async () => {
      // Reread the set on each poll: a slave that falls behind leaves it, and is then exempt.
      const members = (await trial.observer.record(trial.group))?.inSyncReplicas ?? [];
      const slaves = members.map(({ brokerAddress }) => brokerAddress).filter((address) => address !== master.address);
      return await Promise.all(slaves.flatMap(endsOn));
    };
    return await lastPoll(`slaves serve ${topic} as their master does`, look, behind, trial.deadlines.online);
  },
  violations: behind,
  fields: (queues) => ({ lacks: whatIsLacking(queues) }),
});

interface QueueEnd {
  readonly slave: string;
  readonly end: number;
  readonly wanted: number;
  /** Only in a violating row: how many queues with messages the slave has completely. */
  readonly completeQueues?: number;
}

function behind(queues: readonly QueueEnd[]): QueueEnd[] {
  const complete = queues.filter(({ end, wanted }) => wanted > 0 && end >= wanted);
  const withCompleteQueues = (queue: QueueEnd): QueueEnd => ({
    ...queue,
    completeQueues: complete.filter(({ slave }) => slave === queue.slave).length,
  });
  return queues.filter(({ end, wanted }) => end < wanted).map(withCompleteQueues);
}

function whatIsLacking(violating: readonly QueueEnd[]): string {
  if (violating.some(({ end }) => end > 0)) return 'last messages';
  return violating.some(({ completeQueues }) => completeQueues === 0) ? 'every queue' : 'whole queues';
}
