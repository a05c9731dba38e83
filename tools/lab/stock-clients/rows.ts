// Converts the events of the stock client programs into the ledger's records of sends and deliveries. These programs
// add the necessary fields to their events.
import { z } from 'zod';
import type { SendAttempt, Delivery, OutcomeKind } from '../judge/history/ledger.ts';
import type { ProgramEvent } from './protocol.ts';

/** A queue id or offset. It defaults to -1, because a gRPC client does not learn either. */
const positionOrUnknown = z.number().default(-1);
const orNull = <T extends z.ZodType>(type: T) => type.nullable().default(null);

const sendFields = z.object({
  attemptNo: z.number(),
  brokerName: z.string().default(''),
  queueId: positionOrUnknown,
  sentMs: z.number(),
  answeredMs: z.number(),
  outcome: z.custom<OutcomeKind>((value) => typeof value === 'string'),
  code: orNull(z.number()),
  remark: orNull(z.string()),
  queueOffset: orNull(z.number()),
  offsetMsgId: orNull(z.string()),
});

const deliveryFields = z.object({
  brokerName: z.string().default(''),
  /** The broker that stored the message. */
  address: z.string().default(''),
  queueId: positionOrUnknown,
  queueOffset: positionOrUnknown,
  physicalOffset: positionOrUnknown,
  readMs: z.number(),
});

/**
 * Converts a producer's event into the record of a send attempt.
 * @param event an `acknowledged` or `failed` event
 */
export function sendAttemptFromEvent(event: ProgramEvent, topic: string): SendAttempt {
  return { producer: 'stock-producer', key: event.id, topic, ...sendFields.parse(event) };
}

export function deliveryFromEvent(event: ProgramEvent, topic: string): Delivery {
  return { consumer: 'stock-consumer', key: event.id, topic, ...deliveryFields.parse(event) };
}
