import { type Delivery, deliveryMarks, type Violation, violation } from '../history/ledger.ts';

/**
 * Checks that brokers deliver only messages that no failover can truncate. Returns one violation for each broker that
 * delivered a message that later disappeared.
 * @param given deliveries by brokers whose settings guarantee this
 * @param readable every message that the masters serve at the end
 * @param mayGo selects messages whose loss is allowed, or is reported by another check
 */
export function checkDeliveredMessagesKept(
  given: readonly Delivery[],
  readable: readonly Delivery[],
  mayGo: (row: Delivery) => boolean,
): Violation[] {
  const there = new Set(readable.map(({ key }) => key));
  const gone = given.filter((row) => !there.has(row.key) && !mayGo(row));
  return [...Map.groupBy(gone, giverOf)].map(([giver, rows]) => {
    const count = new Set(rows.map(({ key }) => key)).size;
    const marks = deliveryMarks(rows);
    // oxlint-disable-next-line no-restricted-globals -- formats a given time
    const [first, last] = marks.deliveredMs.map((ms) => new Date(ms).toISOString().slice(11));
    const when = first === last ? `at ${first}` : `from ${first} to ${last}`;
    const what = `${giver} delivered ${count} messages to consumers too early, ${when}, and no master has them now`;
    return violation('given-out-stays', what, rows, { keys: rows.map(({ key }) => key), ...marks });
  });
}

function giverOf({ address, brokerName, isFromSlave }: Delivery): string {
  return `${isFromSlave === true ? 'slave' : 'master'} ${address} of ${brokerName}`;
}
