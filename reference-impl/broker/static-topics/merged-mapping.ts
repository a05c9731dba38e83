import type {
  LogicQueueMappingItem,
  TopicQueueMappingDetail,
} from '../../remoting/bodies/topic-queue-mapping-detail.ts';
import { toLogicalOffset } from './logical-queue.ts';

type Item = LogicQueueMappingItem;

export class MappingRefusal extends Error {
  override name = 'MappingRefusal';
}

/**
 * Merges a new mapping into the existing one, keeping the logical queues that it omits
 * (`TopicQueueMappingManager.updateTopicQueueMapping`). A queue's history may change only with `force`. Throws
 * `MappingRefusal`.
 */
export function mergeQueueMapping(
  known: TopicQueueMappingDetail | undefined,
  sent: TopicQueueMappingDetail,
  force: boolean,
): TopicQueueMappingDetail {
  for (const [globalId, items] of sent.hostedQueues) checkOrder(globalId, items);
  if (known === undefined) return sent;
  if (!force) checkSuccession(known, sent);
  return { ...sent, hostedQueues: new Map([...known.hostedQueues, ...sent.hostedQueues]) };
}

function checkSuccession(known: TopicQueueMappingDetail, sent: TopicQueueMappingDetail): void {
  if (sent.epoch < known.epoch) refuse(`epoch ${sent.epoch} is older than ${known.epoch}`);
  if (sent.scope !== known.scope) refuse(`scope ${sent.scope} is not ${known.scope}`);
  const isSameEpoch = sent.epoch === known.epoch;
  for (const [globalId, old] of known.hostedQueues) {
    const items = sent.hostedQueues.get(globalId);
    if (items === undefined && isSameEpoch) refuse(`queue ${globalId} is missing, and the epoch is the same`);
    if (items === undefined || old.length === 0) continue;
    if (items.length === 0) refuse(`queue ${globalId} has lost its past`);
    for (const item of items) {
      const before = old.find(({ gen }) => gen === item.gen);
      if (before !== undefined && !isSamePlace(before, item)) refuse(`queue ${globalId}: the past of it differs`);
    }
    const leaders = [old.at(-1)!, items.at(-1)!] as const;
    if (isSameEpoch && leaders[0].gen !== leaders[1].gen) {
      refuse(`queue ${globalId} has another leader, and the epoch is the same`);
    }
  }
}

/** Whether an item is unchanged, except that its logical offset may be assigned once. */
function isSamePlace(before: Item, item: Item): boolean {
  const isDecided = before.logicOffset === -1 || before.logicOffset === item.logicOffset;
  const { bname, queueId, startOffset } = item;
  return isDecided && before.bname === bname && before.queueId === queueId && before.startOffset === startOffset;
}

/** Checks that generations and logical offsets increase, and that only the last item lacks a logical offset. */
function checkOrder(globalId: number, items: readonly Item[]): void {
  items.forEach((item, i) => {
    const { startOffset, endOffset, gen, queueId, logicOffset } = item;
    const next = items[i + 1];
    if (startOffset < 0 || gen < 0 || queueId < 0) refuse(`queue ${globalId} has negative fields`);
    if (endOffset !== -1 && endOffset < startOffset) refuse(`queue ${globalId} ends before it starts`);
    if (next === undefined) return;
    if (logicOffset < 0) refuse(`queue ${globalId}: only the newest place may be without a logical offset`);
    if (gen >= next.gen) refuse(`queue ${globalId}: generations do not grow`);
    const end = toLogicalOffset(item, Math.max(endOffset, startOffset));
    if (next.logicOffset !== -1 && end >= next.logicOffset) refuse(`queue ${globalId}: logical offsets do not grow`);
  });
}

function refuse(reason: string): never {
  throw new MappingRefusal(`The mapping is refused: ${reason}.`);
}
