import type {
  LogicQueueMappingItem,
  TopicQueueMappingDetail,
} from '../../remoting/bodies/topic-queue-mapping-detail.ts';

type Item = LogicQueueMappingItem;

/**
 * A static topic's queue as clients see it: a sequence of physical queues, possibly on different brokers. Clients use
 * only logical offsets (`TopicQueueMappingUtils`).
 */
export class LogicalQueue {
  readonly globalId: number;
  readonly #items: readonly Item[];

  constructor(globalId: number, items: readonly Item[]) {
    this.globalId = globalId;
    this.#items = items;
  }

  /** The physical queue that currently accepts writes. */
  get leader(): Item | undefined {
    return this.#items.at(-1);
  }

  /** The physical queues that have been assigned a logical offset, oldest first. */
  get decided(): readonly Item[] {
    return this.#items.filter((item) => item.logicOffset >= 0);
  }

  /** The physical queue that contains a logical offset, or the first one if the offset precedes them all. */
  itemAt(offset: number): Item | undefined {
    return this.decided.findLast((item) => offset >= item.logicOffset) ?? this.decided[0];
  }
}

/**
 * Returns the logical queue with this id from a static topic's mapping, or undefined if this broker does not host it.
 */
export function findLogicalQueue(detail: TopicQueueMappingDetail, globalId: number): LogicalQueue | undefined {
  const items = detail.hostedQueues.get(globalId);
  return items === undefined || items.length === 0 ? undefined : new LogicalQueue(globalId, items);
}

/** Converts a physical offset to a logical one. Returns -1 if the queue has no logical offset yet. */
export function toLogicalOffset({ logicOffset, startOffset, endOffset }: Item, physicalOffset: number): number {
  if (logicOffset < 0) return -1;
  const end = endOffset > startOffset ? endOffset : Infinity;
  return logicOffset + Math.min(Math.max(physicalOffset, startOffset), end) - startOffset;
}

export function toPhysicalOffset({ logicOffset, startOffset }: Item, offset: number): number {
  return offset - logicOffset + startOffset;
}
