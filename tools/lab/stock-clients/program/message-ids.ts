import type { StoredPlace } from './program-tap.ts';

type Named = Pick<StoredPlace, 'names'>;

export interface MessageIds {
  /** Groups messages by their id. Those that the program has not reported are left out. */
  readonly byId: <Message extends Named>(messages: readonly Message[]) => Map<string, Message[]>;
  /** The reported ids in a message of which the lab cannot tell which is its own. Undefined if there is no such message. */
  readonly ambiguous: readonly string[] | undefined;
}

/**
 * Decides which key of a message is its id. Another key can equal the id of another message, as a customer number can
 * equal an order number. The ids are then in the position that has the most different ones.
 */
export function messageIds(
  reported: ReadonlySet<string>,
  sends: readonly Named[],
  acknowledged: Pick<ReadonlySet<string>, 'has'> = reported,
): MessageIds {
  const idsAt = new Map<string, Set<string>>();
  const positionOf = (names: readonly string[], index: number) => `${index} of ${names.length}`;
  for (const { names } of sends)
    for (const [i, name] of names.entries())
      if (reported.has(name))
        idsAt.set(positionOf(names, i), (idsAt.get(positionOf(names, i)) ?? new Set<string>()).add(name));
  const candidatesOf = ({ names }: Named) => {
    const scores = names.map((name, i) => (reported.has(name) ? (idsAt.get(positionOf(names, i))?.size ?? 0) : -1));
    const best = Math.max(0, ...scores);
    return [...new Set(names.filter((_, i) => scores[i] === best))];
  };
  const byId: MessageIds['byId'] = (messages) => {
    const grouped = Map.groupBy(messages, (message) => candidatesOf(message)[0] ?? '');
    grouped.delete('');
    return grouped;
  };
  // An acknowledged id that a message carries, but that was assigned to none, shows that the ids have no fixed position.
  const assigned = byId(sends);
  const unclear = sends.find(
    (send) => candidatesOf(send).length > 1 || send.names.some((name) => acknowledged.has(name) && !assigned.has(name)),
  );
  return { byId, ambiguous: unclear && [...new Set(unclear.names.filter((name) => reported.has(name)))] };
}
