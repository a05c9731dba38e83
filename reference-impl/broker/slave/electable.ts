// Switchlab's protocol extensions between a master and the slaves that can replace it.
// - GET_ALL_TOPIC_CONFIG (21), from slave to master, has the ext field `copyingBrokerId`, and the DataVersion of the
//   slave's topics as its body. If the response body has "since":DataVersion, it holds only the changes since that
//   version, and "deletedTopics":[name,…].
// - GET_ALL_CONSUMER_OFFSET (43), from slave to master, has the ext field `copyingBrokerId`. The response body adds
//   "deletedOffsets":["<topic>@<group>",…], the pending resets as
//   "resetTable":{"<topic>@<group>":{<queueId>:<offset>,…}}, and the master's "confirmOffset". With the ext field
//   `logStart`, it also lists the queues that have no message from that offset on, as
//   "queueEnds":[{"topic","queueId","isBatch","maxOffset"},…].
// - GET_ALL_TOPIC_CONFIG (21), from master to slave over the slave's connection, is a change notification. The ext
//   field `tables` has the request codes of the other changed tables, and the body is like the response to the slave's
//   request 21. The slave responds with 0 once it has copied everything.
import { type DataVersion, dataVersionFields, readDataVersion } from '../../remoting/bodies/data-version.ts';
import { booleanField, readObjectList, numberField, parseFields, textField } from '../../remoting/bodies/fields.ts';
import { RequestCode } from '../../remoting/codes.ts';
import type { RemotingCommand, RequestInit } from '../../remoting/types.ts';
import type { QueueEnd } from '../../store/retention/types.ts';

/** Marks a request as coming from an electable slave, which subscribes it to change notifications. */
export function asElectableSlaveRequest(
  request: RequestInit,
  brokerId: number,
  topicsVersion: DataVersion,
): RequestInit {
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
  return readObjectList(value, 'queueEnds').map((end) => ({
    topic: textField(end, 'topic') ?? '',
    queueId: numberField(end, 'queueId', -1),
    isBatch: booleanField(end, 'isBatch'),
    maxOffset: numberField(end, 'maxOffset', 0),
  }));
}
