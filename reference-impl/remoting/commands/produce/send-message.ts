// SEND_MESSAGE (10), SEND_MESSAGE_V2 (310), SEND_BATCH_MESSAGE (320, V2 names), producer -> broker. Body: the message,
// or a batch (message/batch.ts).
//   V2 a producerGroup! b topic! c defaultTopic! d defaultTopicQueueNums! e queueId! f sysFlag! g bornTimestamp! h flag!
//      i properties? j reconsumeTimes? k unitMode? l maxReconsumeTimes? m batch? n bname?        V1 has the long names
//   response ext msgId!, queueId!, queueOffset!, MSG_REGION!, TRACE_ON!; release 5: transactionId?
// The header is decoded by hand because sends are the hot path. Source: SendMessageRequestHeader(V2), both releases.
import { SwitchlabError } from '../../../base/errors.ts';
import { RequestCode } from '../../codes.ts';
import { decodeHeader } from '../../header.ts';
import type { ExtFields } from '../../types.ts';

export interface SendMessageHeader {
  readonly producerGroup: string;
  readonly topic: string;
  readonly defaultTopic: string;
  /** The number of queues for an automatically created topic. NaN if the request omits it. */
  readonly defaultTopicQueueNums: number;
  /** The queue to send to. A negative value lets the broker choose the queue. */
  readonly queueId: number;
  readonly sysFlag: number;
  /** The time at which the producer created the message, in ms since the epoch. */
  readonly bornTimestamp: number;
  readonly flag: number;
  /** The encoded properties (`name 0x01 value 0x02 …`), or empty if absent. */
  readonly properties: string;
  readonly reconsumeTimes: number;
  readonly unitMode: boolean;
  readonly maxReconsumeTimes: number | null;
  readonly batch: boolean;
}

const intMax = 2147483647;
const noFields: ExtFields = {};

/**
 * The result of decoding a send header that has no topic. The broker checks the topic first, so the other fields need
 * not be decoded.
 */
export const sendHeaderWithoutTopic: SendMessageHeader = {
  producerGroup: '',
  topic: '',
  defaultTopic: '',
  defaultTopicQueueNums: 0,
  queueId: 0,
  sysFlag: 0,
  bornTimestamp: 0,
  flag: 0,
  properties: '',
  reconsumeTimes: 0,
  unitMode: false,
  maxReconsumeTimes: null,
  batch: false,
};

/**
 * Decodes the header of request code 10, 310 or 320. Returns `sendHeaderWithoutTopic` if it has no topic. Throws
 * HEADER_FIELD_ILLEGAL for the first required number that is missing or malformed.
 */
export function decodeSendMessage(code: number, extFields: ExtFields | null): SendMessageHeader {
  const fields = extFields ?? noFields;
  if (code === RequestCode.SEND_MESSAGE) return fields.topic === undefined ? sendHeaderWithoutTopic : decodeV1(fields);
  return fields.b === undefined ? sendHeaderWithoutTopic : decodeV2(fields);
}

function decodeV2(fields: ExtFields): SendMessageHeader {
  return {
    producerGroup: fields.a ?? '',
    topic: fields.b ?? '',
    defaultTopic: fields.c ?? '',
    defaultTopicQueueNums: fields.d === undefined ? Number.NaN : int(fields.d, 'd'),
    queueId: int(fields.e, 'e'),
    sysFlag: int(fields.f, 'f'),
    bornTimestamp: integer(fields.g, 'g', Number.MAX_SAFE_INTEGER),
    flag: int(fields.h, 'h'),
    properties: fields.i ?? '',
    reconsumeTimes: fields.j === undefined ? 0 : int(fields.j, 'j'),
    unitMode: fields.k === 'true',
    maxReconsumeTimes: fields.l === undefined ? null : int(fields.l, 'l'),
    batch: fields.m === 'true',
  };
}

const v1Optional = { defaultTopicQueueNums: 'int', reconsumeTimes: 'int', maxReconsumeTimes: 'int' } as const;

function decodeV1(fields: ExtFields): SendMessageHeader {
  // As in other headers, a malformed optional number counts as missing.
  const { defaultTopicQueueNums, reconsumeTimes, maxReconsumeTimes } = decodeHeader(v1Optional, fields);
  return {
    producerGroup: fields.producerGroup ?? '',
    topic: fields.topic ?? '',
    defaultTopic: fields.defaultTopic ?? '',
    defaultTopicQueueNums: defaultTopicQueueNums ?? Number.NaN,
    queueId: int(fields.queueId, 'queueId'),
    sysFlag: int(fields.sysFlag, 'sysFlag'),
    bornTimestamp: integer(fields.bornTimestamp, 'bornTimestamp', Number.MAX_SAFE_INTEGER),
    flag: int(fields.flag, 'flag'),
    properties: fields.properties ?? '',
    reconsumeTimes: reconsumeTimes ?? 0,
    unitMode: fields.unitMode === 'true',
    maxReconsumeTimes,
    batch: fields.batch === 'true',
  };
}

/** Encodes the header of request codes 310 and 320, in the field order of Apache's client. */
export function encodeSendMessageV2(header: SendMessageHeader, brokerName: string): ExtFields {
  const fields: ExtFields = {
    a: header.producerGroup,
    b: header.topic,
    c: header.defaultTopic,
    d: String(header.defaultTopicQueueNums),
    e: String(header.queueId),
    f: String(header.sysFlag),
    g: String(header.bornTimestamp),
    h: String(header.flag),
    i: header.properties,
    j: String(header.reconsumeTimes),
    k: String(header.unitMode),
  };
  if (header.maxReconsumeTimes !== null) fields.l = String(header.maxReconsumeTimes);
  fields.m = String(header.batch);
  fields.n = brokerName;
  return fields;
}

function int(text: string | undefined, name: string): number {
  return integer(text, name, intMax);
}

/**
 * Parses a decimal integer up to `max`. Going digit by digit is twice as fast as a regular expression plus `Number`.
 */
function integer(text: string | undefined, name: string, max: number): number {
  if (text === undefined) throw new SwitchlabError('HEADER_FIELD_ILLEGAL', `Header field "${name}" is missing.`);
  const negative = text.charCodeAt(0) === 45;
  let value = 0;
  for (let i = negative ? 1 : 0; i < text.length; i++) {
    const digit = text.charCodeAt(i) - 48;
    if (digit < 0 || digit > 9) return illegal(name, text);
    value = value * 10 + digit;
  }
  if (text.length === (negative ? 1 : 0) || value > max + (negative ? 1 : 0)) return illegal(name, text);
  return negative ? -value : value;
}

function illegal(name: string, text: string): never {
  throw new SwitchlabError('HEADER_FIELD_ILLEGAL', `Header field "${name}" is "${text}".`);
}
