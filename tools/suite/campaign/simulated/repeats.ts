import type { SendRow, SendKind } from '../../../lab/judge/history/ledger.ts';

export type RepeatCounts = Readonly<Partial<Record<SendKind, number>>>;

/**
 * Counts repeated messages by kind. A bug usually repeats only one kind of message, and the normal repeats of the other
 * kinds would hide that in a total.
 * @param keys contains a message's key once for each repeat
 */
export function repeatsByKind(keys: Iterable<string>, sends: readonly SendRow[]): RepeatCounts {
  const kinds = new Map(sends.map(({ key, kind }) => [key, kind]));
  const byKind = Map.groupBy(keys, (key) => kinds.get(key) ?? 'ordinary');
  return Object.fromEntries(Array.from(byKind, ([kind, { length }]) => [kind, length]));
}
