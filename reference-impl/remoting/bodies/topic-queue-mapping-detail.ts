// `TopicQueueMappingDetail` (release 5) is one broker's view of where the logical queues of a static topic are hosted:
//   bname | currIdMap {} | dirty boolean | epoch long | hostedQueues {globalId int: [item]} | scope | topic
//   | totalQueues int
// Each item is a `LogicQueueMappingItem`. Items are listed oldest first, and the last one receives new messages:
//   bname | endOffset long | gen int | logicOffset long | queueId int | startOffset long | timeOfEnd long
//   | timeOfStart long
import { SwitchlabError } from '../../base/errors.ts';
import { type BodyFields, fieldsOf, readIntKeyedMap, numberField, textField } from './fields.ts';
import { readMappingInfo, type TopicQueueMappingInfo } from './topic-queue-mapping-info.ts';

/** A physical queue that holds the messages of a logical queue, starting at `logicOffset`. */
export interface LogicQueueMappingItem {
  readonly bname: string;
  /** The exclusive end offset in the physical queue, or -1 while it is open-ended. */
  readonly endOffset: number;
  /** The generation, which increases with each remapping. */
  readonly gen: number;
  /** The first logical offset, or -1 if it is not determined yet. */
  readonly logicOffset: number;
  readonly queueId: number;
  readonly startOffset: number;
  readonly timeOfEnd: number;
  readonly timeOfStart: number;
}

export interface TopicQueueMappingDetail extends TopicQueueMappingInfo {
  readonly hostedQueues: ReadonlyMap<number, readonly LogicQueueMappingItem[]>;
}

/** Throws BODY_MALFORMED. */
export function readMappingDetail(value: unknown): TopicQueueMappingDetail {
  const { hostedQueues } = fieldsOf(value, 'TopicQueueMappingDetail');
  return { ...readMappingInfo(value), hostedQueues: readIntKeyedMap(hostedQueues, 'hostedQueues', readItems) };
}

/** Returns the JSON fields in the order in which Apache RocketMQ writes them. */
export function mappingDetailFields(detail: TopicQueueMappingDetail) {
  const { bname, currIdMap, dirty, epoch, hostedQueues, scope, topic, totalQueues } = detail;
  return { bname, currIdMap, dirty, epoch, hostedQueues, scope, topic, totalQueues };
}

function readItems(value: unknown): LogicQueueMappingItem[] {
  if (!Array.isArray(value)) throw new SwitchlabError('BODY_MALFORMED', 'hostedQueues holds no list.');
  return value.map((item) => readItem(fieldsOf(item, 'LogicQueueMappingItem')));
}

function readItem(fields: BodyFields): LogicQueueMappingItem {
  return {
    bname: textField(fields, 'bname') ?? '',
    endOffset: numberField(fields, 'endOffset', -1),
    gen: numberField(fields, 'gen', 0),
    logicOffset: numberField(fields, 'logicOffset', 0),
    queueId: numberField(fields, 'queueId', 0),
    startOffset: numberField(fields, 'startOffset', 0),
    timeOfEnd: numberField(fields, 'timeOfEnd', -1),
    timeOfStart: numberField(fields, 'timeOfStart', -1),
  };
}
