import { messageKindText } from '../history/contents.ts';
import { queueName, type Violation, violationsFromRows } from '../history/ledger.ts';
import type { MessageRows } from '../history/messages-reading.ts';
import { hasQueueOffset } from '../history/rows.ts';

/**
 * Checks that a timer or transactional message lands in the queue that its producer chose, as ordered messages require.
 */
export function checkChosenQueue({ sends, stored }: MessageRows): Violation[] {
  const choices = sends.filter(({ chosenQueueId }) => chosenQueueId !== undefined);
  const [first] = choices;
  if (first === undefined) return [];
  const chosen = new Map(choices.map(({ key, chosenQueueId }) => [key, chosenQueueId]));
  const others = stored
    .filter(hasQueueOffset)
    .filter(({ key, queueId }) => chosen.has(key) && chosen.get(key) !== queueId);
  const rows = others.map((row) => ({ key: row.key, chosen: chosen.get(row.key), found: queueName(row) }));
  const what = `${messageKindText(first)} were stored in a different queue than their producer chose`;
  return violationsFromRows('chosen-queue', rows, what);
}
