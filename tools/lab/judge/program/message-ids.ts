import type { Named } from './traffic.ts';

type Message = Named & { readonly topic?: string };

export interface MessageIds {
  /** Undefined if the message has no id that the program has reported. */
  readonly idOf: (message: Message) => string | undefined;
  /**
   * The reported ids in a message of which the lab cannot tell which is its own. Undefined if there is no such message.
   */
  readonly ambiguous: readonly string[] | undefined;
}

/** A position in which each id occurs more often than this holds something else, such as a quantity. */
const repeatsMax = 4;

/**
 * Decides which key or field of a message is its id. Another one can equal the id of another message, as a customer
 * number can equal an order number. The ids are then in the position that has the most different ones.
 */
export function messageIds(
  reported: ReadonlySet<string>,
  messages: readonly Message[],
  acknowledged: Pick<ReadonlySet<string>, 'has'> = reported,
): MessageIds {
  const matchesOf = ({ topic, names, fields = {} }: Message) =>
    [
      ...names.map((id, i) => ({ id, position: `${topic} ${i} of ${names.length}`, isField: false })),
      ...Object.entries(fields).map(([path, id]) => ({ id, position: `${topic} ${path}`, isField: true })),
    ].filter(({ id }) => reported.has(id));
  const positions = Array.from(
    Map.groupBy(messages.flatMap(matchesOf), ({ position }) => position).values(),
    (all) => ({
      ...all[0]!,
      uses: all.length,
      ids: new Set(all.map(({ id }) => id)).size,
    }),
  );
  const most = positions.reduce((max, { ids }) => Math.max(max, ids), 0);
  const scores = new Map(
    positions
      .filter(({ ids, uses, isField }) => uses <= repeatsMax * ids || (ids === most && !isField))
      // A key wins over a field with as many ids.
      .map(({ position, ids, isField }) => [position, isField ? ids - 0.5 : ids]),
  );
  const candidatesOf = (message: Message) => {
    const matches = matchesOf(message);
    const best = Math.max(...matches.map(({ position }) => scores.get(position) ?? 0));
    return [...new Set(matches.filter(({ position }) => scores.get(position) === best).map(({ id }) => id))];
  };
  const idOf = (message: Message) => candidatesOf(message)[0];
  // An acknowledged id that is a key of a message, but was assigned to none, shows that the ids have no fixed position.
  const assigned = new Set(messages.map(idOf));
  const unclear = messages.find(
    (message) =>
      candidatesOf(message).length > 1 || message.names.some((name) => acknowledged.has(name) && !assigned.has(name)),
  );
  return { idOf, ambiguous: unclear && [...new Set(matchesOf(unclear).map(({ id }) => id))] };
}
