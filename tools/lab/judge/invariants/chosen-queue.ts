import { type Delivery, queueName, type Violation, violationsOf } from '../history/ledger.ts';

/** An event in the life of a timer or transactional message. */
interface Chosen {
  readonly key: string;
  /** The queue that the producer chose. Only `sent` events have it. */
  readonly queueId?: number;
}

/**
 * Checks that a timer or transactional message lands in the queue that its producer chose, as ordered messages require.
 * @param what names the messages in the violation's text
 */
export function inChosenQueue(steps: readonly Chosen[], log: readonly Delivery[], what: string): Violation[] {
  const chosen = new Map(steps.flatMap(({ key, queueId }) => (queueId === undefined ? [] : [[key, queueId]])));
  const others = log.filter(({ key, queueId }) => chosen.has(key) && chosen.get(key) !== queueId);
  const rows = others.map((row) => ({ key: row.key, chosen: chosen.get(row.key), found: queueName(row) }));
  return violationsOf('chosen-queue', rows, `${what} were stored in a different queue than their producer chose`);
}
