import { type Delivery, groupBy, type Violation, violation } from './ledger.ts';

/**
 * What a consumer was given stays: a broker gives out only what no failover can cut from its log. One violation for each broker that gave
 * out more.
 * @param given by brokers that promise that
 * @param readable every message that the masters give out in the end
 * @param mayGo messages whose loss is allowed, or is told otherwise
 */
export function givenOutStays(
  given: readonly Delivery[],
  readable: readonly Delivery[],
  mayGo: (row: Delivery) => boolean,
): Violation[] {
  const there = new Set(readable.map(({ key }) => key));
  const gone = given.filter((row) => !there.has(row.key) && !mayGo(row));
  return [...groupBy(gone, giverOf)].map(([giver, rows]) => {
    const count = new Set(rows.map(({ key }) => key)).size;
    const [first, last] = [rows[0]!, rows.at(-1)!].map(({ readMs }) => new Date(readMs).toISOString().slice(11));
    const when = first === last ? `at ${first}` : `from ${first} to ${last}`;
    const what = `${giver} delivered ${count} messages to consumers too early, ${when}, and no master has them now`;
    return violation('given-out-stays', what, rows, { keys: rows.map(({ key }) => key) });
  });
}

function giverOf({ address, brokerName, isFromSlave }: Delivery): string {
  return `${isFromSlave === true ? 'slave' : 'master'} ${address} of ${brokerName}`;
}
