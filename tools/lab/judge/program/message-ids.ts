import type { MessageIdCandidates } from './traffic.ts';

type Message = MessageIdCandidates & { readonly topic?: string };

export interface MessageIds {
  /**
   * Returns the id by which the program refers to a message, or undefined if the message contains no id that the
   * program has reported.
   */
  readonly idOf: (message: Message) => string | undefined;
  /**
   * If a message contains several reported ids and the lab cannot tell which identifies it, this lists those ids.
   * Undefined if there is no such message.
   */
  readonly ambiguous: readonly string[] | undefined;
}

/**
 * If the values of a key or field each occur in more than this many messages on average, it holds something other than
 * an id, such as a quantity.
 */
const repeatsMax = 4;

/**
 * Decides which key or body field of a message is the id that the program reports. Another field can happen to equal
 * the id of a different message, as a customer number can equal an order number. The id is then taken from the key or
 * field that has the most distinct values.
 */
export function inferMessageIds(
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
      // Prefer a message key to a body field that has the same number of distinct ids.
      .map(({ position, ids, isField }) => [position, isField ? ids - 0.5 : ids]),
  );
  const candidatesOf = (message: Message) => {
    const matches = matchesOf(message);
    const best = Math.max(...matches.map(({ position }) => scores.get(position) ?? 0));
    return [...new Set(matches.filter(({ position }) => scores.get(position) === best).map(({ id }) => id))];
  };
  const idOf = (message: Message) => candidatesOf(message)[0];
  // The ids are also ambiguous if an acknowledged id is a key of some message but was assigned to no message. This
  // shows that the ids are not always in the same key or field.
  const assigned = new Set(messages.map(idOf));
  const unclear = messages.find(
    (message) =>
      candidatesOf(message).length > 1 || message.names.some((name) => acknowledged.has(name) && !assigned.has(name)),
  );
  return { idOf, ambiguous: unclear && [...new Set(matchesOf(unclear).map(({ id }) => id))] };
}
