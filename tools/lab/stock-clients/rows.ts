// The stock programs add fields to their events, from which the lab builds complete ledger rows.
import { z } from 'zod';
import type { SendAttempt, Delivery, OutcomeKind } from '../judge/history/ledger.ts';
import type { ProgramEvent } from './protocol.ts';

/** A gRPC client is not told its queue or offset. */
const unknownPlace = z.number().default(-1);
const orNull = <T extends z.ZodType>(type: T) => type.nullable().default(null);

const sendFields = z.object({
  attemptNo: z.number(),
  brokerName: z.string().default(''),
  queueId: unknownPlace,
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
  queueId: unknownPlace,
  queueOffset: unknownPlace,
  physicalOffset: unknownPlace,
  readMs: z.number(),
});

/** @param event `acknowledged` or `failed` */
export function attemptOf(event: ProgramEvent, topic: string): SendAttempt {
  return { producer: 'stock-producer', key: event.id, topic, ...sendFields.parse(event) };
}

export function deliveryOf(event: ProgramEvent, topic: string): Delivery {
  return { consumer: 'stock-consumer', key: event.id, topic, ...deliveryFields.parse(event) };
}
