import { type Delivery, queueName, type Violation, violationsOf } from './ledger.ts';

/** A step of a message that a broker holds back. */
interface Chosen {
  readonly key: string;
  /** Queue that its producer chose; absent in steps of other kinds. */
  readonly queueId?: number;
}

/**
 * A message that waited comes into the queue that its producer chose: others with the same order are there.
 * @param what the messages are, for people
 */
export function inChosenQueue(steps: readonly Chosen[], log: readonly Delivery[], what: string): Violation[] {
  const chosen = new Map(steps.flatMap(({ key, queueId }) => (queueId === undefined ? [] : [[key, queueId]])));
  const others = log.filter(({ key, queueId }) => chosen.has(key) && chosen.get(key) !== queueId);
  const rows = others.map((row) => ({ key: row.key, chosen: chosen.get(row.key), found: queueName(row) }));
  return violationsOf('chosen-queue', rows, `${what} were stored in a different queue than their producer chose`);
}
