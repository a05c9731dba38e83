import type { Send, SendKind } from '../../../lab/judge/history/ledger.ts';

export type RepeatCounts = Readonly<Partial<Record<SendKind, number>>>;

/**
 * A bug usually repeats messages of one kind, which the ordinary repeats of all others would hide.
 * @param keys has each key once for each repeat
 */
export function repeatsByKind(keys: Iterable<string>, sends: readonly Send[]): RepeatCounts {
  const kinds = new Map(sends.map(({ key, kind }) => [key, kind]));
  const byKind = Map.groupBy(keys, (key) => kinds.get(key) ?? 'ordinary');
  return Object.fromEntries(Array.from(byKind, ([kind, { length }]) => [kind, length]));
}
