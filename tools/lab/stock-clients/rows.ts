import type { SendAttempt, Delivery, OutcomeKind } from '../check/ledger.ts';

// Parses the output of java/StockProducer.java and java/StockConsumer.java. Columns are separated by tabs, and an empty
// column has no value.

const attemptColumns = 11;
const deliveryColumns = 7;

export function parseAttemptLine(line: string, topic: string): SendAttempt {
  const columns = split(line, attemptColumns);
  const [key, attemptNo, brokerName, queueId, sentMs, answeredMs, outcome, code, queueOffset, offsetMsgId, remark] =
    columns as [string, ...string[]];
  return {
    producer: 'stock-producer',
    key,
    attemptNo: Number(attemptNo),
    topic,
    brokerName: brokerName!,
    queueId: Number(queueId),
    sentMs: Number(sentMs),
    answeredMs: Number(answeredMs),
    outcome: outcome as OutcomeKind,
    code: numberOrNull(code!),
    remark: remark === '' ? null : remark!,
    queueOffset: numberOrNull(queueOffset!),
    offsetMsgId: offsetMsgId === '' ? null : offsetMsgId!,
  };
}

/**
 * Parses the consumer's line for one delivery. `address` is the broker that stored the message. Throws on a malformed
 * line.
 */
export function parseDeliveryLine(line: string, topic: string): Delivery {
  const [key, brokerName, address, queueId, queueOffset, physicalOffset, readMs] = split(line, deliveryColumns);
  return {
    consumer: 'stock-consumer',
    key: key!,
    topic,
    brokerName: brokerName!,
    address: address!,
    queueId: Number(queueId),
    queueOffset: Number(queueOffset),
    physicalOffset: Number(physicalOffset),
    readMs: Number(readMs),
  };
}

function split(line: string, count: number): string[] {
  const columns = line.split('\t');
  if (columns.length !== count) throw new Error(`A stock client printed a line that cannot be parsed: ${line}`);
  return columns;
}

function numberOrNull(text: string): number | null {
  return text === '' ? null : Number(text);
}
