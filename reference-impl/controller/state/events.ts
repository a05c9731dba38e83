// Body of a log entry:  0 event id i16 | 2 compact JSON, keys in alphabetical order, null left out
//   An empty body carries no event. It is written by a new leader, and for reads that go through the log.
//   1 ALTER_SYNC_STATE_SET_EVENT  brokerName, newSyncStateSet
//   2 APPLY_BROKER_ID_EVENT       brokerAddress, brokerName, clusterName, newBrokerId, registerCheckCode
//   3 ELECT_MASTER_EVENT          brokerName, newMasterBrokerId, newMasterElected
//   5 CLEAN_BROKER_DATA_EVENT     brokerIdSetToClean, brokerName
//   6 UPDATE_BROKER_ADDRESS       brokerAddress, brokerId, brokerName, clusterName
//   all events                    eventType
// Source: EventSerializer, FastJsonSerializer and the events of org.apache.rocketmq.controller.impl.event, 5.3.3.
import { SwitchlabError, errorText } from '../../base/errors.ts';
import { writeFastjson } from '../../base/fastjson-writer.ts';

export type ControllerEvent =
  | {
      readonly eventType: 'ALTER_SYNC_STATE_SET_EVENT';
      readonly brokerName: string;
      readonly newSyncStateSet: readonly number[];
    }
  | {
      readonly eventType: 'APPLY_BROKER_ID_EVENT';
      readonly brokerAddress: string;
      readonly brokerName: string;
      readonly clusterName: string;
      readonly newBrokerId: number;
      readonly registerCheckCode: string;
    }
  | {
      readonly eventType: 'ELECT_MASTER_EVENT';
      readonly brokerName: string;
      /** Null if and only if `newMasterElected` is false. */
      readonly newMasterBrokerId: number | null;
      readonly newMasterElected: boolean;
    }
  | {
      readonly eventType: 'CLEAN_BROKER_DATA_EVENT';
      readonly brokerName: string;
      /** Null removes the whole broker group. */
      readonly brokerIdSetToClean: readonly number[] | null;
    }
  | {
      readonly eventType: 'UPDATE_BROKER_ADDRESS';
      readonly brokerAddress: string;
      readonly brokerId: number;
      readonly brokerName: string;
      readonly clusterName: string;
    };

type EventType = ControllerEvent['eventType'];

const eventIds: Readonly<Record<EventType, number>> = {
  ALTER_SYNC_STATE_SET_EVENT: 1,
  APPLY_BROKER_ID_EVENT: 2,
  ELECT_MASTER_EVENT: 3,
  CLEAN_BROKER_DATA_EVENT: 5,
  UPDATE_BROKER_ADDRESS: 6,
};

/** The id of the obsolete read event, which does not change the state. */
const readEventId = 4;

export function encodeEvent(event: ControllerEvent): Buffer {
  const members = Object.entries(event).sort(([a], [b]) => (a < b ? -1 : 1));
  const json = Buffer.from(writeFastjson(Object.fromEntries(members)));
  const bytes = Buffer.allocUnsafe(2 + json.length);
  bytes.writeInt16BE(eventIds[event.eventType], 0);
  json.copy(bytes, 2);
  return bytes;
}

/** Decodes the body of a log entry. Returns null for an entry that does not change the state. Throws BODY_MALFORMED. */
export function decodeEvent(body: Uint8Array): ControllerEvent | null {
  if (body.length === 0) return null;
  const bytes = Buffer.from(body.buffer, body.byteOffset, body.length);
  const id = bytes.length > 2 ? bytes.readInt16BE(0) : 0;
  if (id === readEventId) return null;
  const eventType = (Object.keys(eventIds) as EventType[]).find((type) => eventIds[type] === id);
  if (eventType === undefined) throw new SwitchlabError('BODY_MALFORMED', `Controller event ${id} is unknown.`);
  try {
    const fields = JSON.parse(bytes.toString('utf8', 2)) as object;
    return { ...omittedFieldDefaults[eventType], ...fields, eventType } as ControllerEvent;
  } catch (thrown) {
    throw new SwitchlabError('BODY_MALFORMED', `Controller event ${eventType}: ${errorText(thrown)}.`);
  }
}

/** Default values of fields that the JSON omits. */
const omittedFieldDefaults: Partial<Record<EventType, object>> = {
  ELECT_MASTER_EVENT: { newMasterBrokerId: null, newMasterElected: false },
  CLEAN_BROKER_DATA_EVENT: { brokerIdSetToClean: null },
};

/** Returns true if the body of a log entry can be decoded. This detects torn writes, which end in zeros. */
export function isDecodableEventBody(body: Uint8Array): boolean {
  try {
    decodeEvent(body);
    return true;
  } catch {
    return false; // The reason is irrelevant to the caller.
  }
}
