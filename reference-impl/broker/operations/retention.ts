import { RequestCode, ResponseCode } from '../../remoting/codes.ts';
import { RetentionService } from '../../store/retention/retention-service.ts';
import { type Broker, isSlave } from '../broker.ts';
import type { BrokerService } from '../service.ts';
import { systemTopicPrefix, systemTopicNames } from '../topics/system-topics.ts';

/**
 * A slave can learn of a topic a minute after the topic's first messages arrive. It therefore keeps an unknown topic
 * whose newest message is younger than this.
 */
const unknownTopicGraceMs = 600_000;

const done = { code: ResponseCode.SUCCESS };

/** Runs the deletion of expired messages, and handles the admin cleanup requests (306, 316, 329). */
export function retentionBrokerService(broker: Broker): BrokerService {
  const { release, log, clock, store, role } = broker;
  const config = () => broker.config;
  const neededFrom = () => offsetCopiedByAll(role.replicas);
  const service = new RetentionService({ release, log, clock, store, config, neededFrom });
  return {
    handlers: {
      [RequestCode.CLEAN_EXPIRED_CONSUMEQUEUE]() {
        store.oldFiles.deleteEmptyQueues((topic, queueId) => canDeleteEmptyQueue(broker, topic, queueId));
        return done;
      },
      [RequestCode.CLEAN_UNUSED_TOPIC]() {
        for (const topic of unusedTopics(broker)) store.deleteTopic(topic);
        return done;
      },
      [RequestCode.DELETE_EXPIRED_COMMITLOG]() {
        service.requestCleanup();
        return done;
      },
    },
    start: () => service.start(),
    stop: () => service.stop(),
    persist() {},
  };
}

/**
 * Returns the offset up to which all connected replicas have copied the log. An empty replica counts with the offset at
 * which its transfer starts.
 */
function offsetCopiedByAll(replicas: Broker['role']['replicas']): number {
  return Math.min(
    ...replicas.map(({ ackOffset, transferFromWhere }) => (ackOffset > 0 ? ackOffset : transferFromWhere)),
  );
}

/**
 * Whether an empty queue may be deleted. Its offsets would restart at 0, so a group that has committed a higher offset
 * would skip messages.
 */
function canDeleteEmptyQueue(broker: Broker, topic: string, queueId: number): boolean {
  const { offsets, mappings } = broker;
  // Keep the queues of a static topic, because its logical offsets depend on the physical queue's offsets.
  if (mappings.get(topic) !== undefined) return false;
  return (
    !isSystem(broker, topic) && offsets.groupsOf(topic).every((group) => !(offsets.query(group, topic, queueId) > 0))
  );
}

/** Topics that have queues but are not in the topic table. */
function unusedTopics(broker: Broker): string[] {
  const { store, topics, clock } = broker;
  const unused = new Set<string>();
  const young = new Set<string>();
  for (const { topic, queueId } of store.queues()) {
    if (topics.get(topic) !== undefined || isSystem(broker, topic)) continue;
    unused.add(topic);
    const newestMs = store.storeTimestampAt(topic, queueId, store.maxOffsetInQueue(topic, queueId) - 1);
    if (isSlave(broker) && newestMs > clock.nowMs() - unknownTopicGraceMs) young.add(topic);
  }
  return [...unused].filter((topic) => !young.has(topic));
}

function isSystem({ config, release }: Broker, topic: string): boolean {
  return topic.startsWith(systemTopicPrefix) || systemTopicNames(config, release).includes(topic);
}
