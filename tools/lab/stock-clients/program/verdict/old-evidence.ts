// Earlier versions saved the traffic of one topic and one group, and knew a message only by the id that the program reported.
import { stockGroup as group, stockTopic } from '../../stock-topic.ts';
import { type Named, type Place, queueName, type QueueProgress, type TappedSend } from '../tap/traffic.ts';
import type { ProgramEvidence } from './evidence.ts';
import { messageIds } from './message-ids.ts';

export type OldPlace = Named & Omit<Place, 'topic'>;

export interface OldProgramEvidence extends Pick<ProgramEvidence, 'atMs' | 'group' | 'waitsForAll' | 'limits'> {
  readonly type: 'program';
  readonly events: Omit<ProgramEvidence['events'], 'isAnnounced'>;
  readonly traffic: {
    readonly sends: readonly Omit<TappedSend, 'key' | 'topic'>[];
    readonly deliveries: readonly OldPlace[];
  };
  readonly log: readonly OldPlace[];
  readonly period: Omit<ProgramEvidence['period'], 'readMs'>;
}

const { topicName: topic } = stockTopic;

export function upgradedEvidence(old: OldProgramEvidence): ProgramEvidence {
  const { idOf } = messageIds(old.events.sent, old.traffic.sends);
  const keyed = <Row extends Named>(row: Row) => ({ ...row, topic, key: idOf(row) ?? '', reconsumeTimes: 0 });
  const deliveries = old.traffic.deliveries.map((one) =>
    Object.assign(keyed(one), { group, broker: '', physicalOffset: 0, atMs: 0 }),
  );
  // Those versions saved their evidence when the consumer had passed every message, or its time was up.
  const progress = new Map<string, QueueProgress>();
  for (const [name, own] of Map.groupBy(deliveries, (one) => queueName(group, one)))
    progress.set(name, {
      position: Infinity,
      committed: Infinity,
      passed: own.map(({ queueOffset }) => [queueOffset, queueOffset + 1]),
    });
  return {
    ...old,
    type: 'program-traffic',
    events: { ...old.events, isAnnounced: true },
    traffic: {
      sends: old.traffic.sends.map(keyed).filter(({ key }) => key !== ''),
      deliveries,
      subscriptions: [],
      progress,
    },
    log: old.log.map(keyed),
    unread: [],
    period: { ...old.period, readMs: Infinity },
  };
}
