import type { Timer } from '../../base/clock.ts';
import { dataViewOf } from '../../base/bytes.ts';
import { physicalOffsetOf } from '../../message/record.ts';
import { type Broker, isSlave } from '../broker.ts';
import type { BrokerService } from '../service.ts';

const checkMs = 180_000;

/**
 * With `disableConsumeIfConsumerReadSlowly`, disables groups that lag by more than `consumerFallbehindThreshold` bytes,
 * until an operator enables them again (`updateSubGroup -s true`).
 */
export function slowGroupService(broker: Broker): BrokerService {
  let timer: Timer | undefined;
  return {
    handlers: {},
    start() {
      timer = broker.clock.every(checkMs, () => disableSlow(broker));
    },
    stop: () => timer?.cancel(),
    persist() {},
  };
}

function disableSlow(broker: Broker): void {
  const { stats, groups, log, config, role } = broker;
  const { disableConsumeIfConsumerReadSlowly, consumerFallbehindThreshold } = config;
  if (!disableConsumeIfConsumerReadSlowly || isSlave(broker) || role.fenced) return;
  for (const [topic, name] of stats.readers()) {
    const group = groups.get(name);
    if (!group?.consumeEnable) continue;
    const bytes = lagBytes(broker, topic, name);
    if (bytes <= consumerFallbehindThreshold) continue;
    log.warn({ group: name, topic, bytes }, 'the group reads too slowly: it may not consume any more');
    groups.put({ ...group, consumeEnable: false });
  }
}

/** The group's lag in commit log bytes, measured in its slowest queue. */
function lagBytes({ store, offsets, topics }: Broker, topic: string, group: string): number {
  let first = store.maxPhyOffset;
  for (let queueId = 0; queueId < (topics.get(topic)?.readQueueNums ?? 0); queueId++) {
    const offset = Math.max(offsets.query(group, topic, queueId), offsets.pulled(group, topic, queueId));
    if (offset === -1) continue;
    const record = store.recordAt(topic, queueId, Math.max(offset, store.minOffsetInQueue(topic, queueId)));
    if (record !== null) first = Math.min(first, physicalOffsetOf(dataViewOf(record), 0));
  }
  return store.maxPhyOffset - first;
}
