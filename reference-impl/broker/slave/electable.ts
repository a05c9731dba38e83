// Switchlab's protocol extensions between a master and the slaves that can replace it:
// GET_ALL_TOPIC_CONFIG (21), slave -> master  ext copyingBrokerId  body DataVersion of the slave's topics
//   response body: with "since":DataVersion, only the changes since then, and "deletedTopics":[name,…]
// GET_ALL_CONSUMER_OFFSET (43), slave -> master  ext copyingBrokerId
//   response body: adds "deletedOffsets":["<topic>@<group>",…] and the pending resets,
//   "resetTable":{"<topic>@<group>":{<queueId>:<offset>,…}}, and the master's "confirmOffset"
//   With ext logStart, it also adds the queues that have no message from that offset on:
//   "queueEnds":[{"topic","queueId","isBatch","maxOffset"},…]
// GET_ALL_TOPIC_CONFIG (21), master -> slave over the slave's connection: a change notification
//   ext tables: the request codes of other changed tables  body: like the response to the slave's own 21
//   response 0 once the slave has copied everything
import { type DataVersion, dataVersionFields, readDataVersion } from '../../remoting/bodies/data-version.ts';
import { booleanField, fieldsList, numberField, parseFields, textField } from '../../remoting/bodies/fields.ts';
import { RequestCode } from '../../remoting/codes.ts';
import type { RemotingCommand, RequestInit } from '../../remoting/types.ts';
import type { QueueEnd } from '../../store/retention/types.ts';

/** Marks a request as coming from an electable slave, which subscribes it to change notifications. */
export function electableRequest(request: RequestInit, brokerId: number, topicsVersion: DataVersion): RequestInit {
  const extFields = { ...request.extFields, copyingBrokerId: String(brokerId) };
  if (request.code !== RequestCode.GET_ALL_TOPIC_CONFIG) return { ...request, extFields };
  return { ...request, extFields, body: Buffer.from(JSON.stringify(dataVersionFields(topicsVersion, 'new'))) };
}

export function isFromElectableSlave({ extFields }: RemotingCommand): boolean {
  return extFields?.copyingBrokerId !== undefined;
}

/** The requesting slave's topic version, or null if the requester wants all topics. */
export function slaveTopicsVersion(request: RemotingCommand): DataVersion | null {
  return isFromElectableSlave(request) ? readDataVersion(parseFields(request.body, 'DataVersion'), 'new') : null;
}

export function changedTableCodes({ extFields }: RemotingCommand): number[] {
  return (extFields?.tables ?? '').split(',').filter(Boolean).map(Number);
}

export function readQueueEnds(value: unknown): QueueEnd[] {
  return fieldsList(value, 'queueEnds').map((end) => ({
    topic: textField(end, 'topic') ?? '',
    queueId: numberField(end, 'queueId', -1),
    isBatch: booleanField(end, 'isBatch'),
    maxOffset: numberField(end, 'maxOffset', 0),
  }));
}
