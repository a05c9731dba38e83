// Describes the messages that a failed wait observed, as the clause after "Expected that …, but".
import { type SendAttempt } from '../judge/history/ledger.ts';
import { listText } from '../../base/text/list.ts';

/**
 * Summarizes the outcomes of some sends, for example
 * `the last 20 sends were refused with code 2 (in-sync replicas not enough)`.
 */
export function describeSends(rows: readonly SendAttempt[]): string {
  if (rows.length === 0) return 'no send was answered';
  const groups = [...Map.groupBy(rows, ({ outcome, code }) => `${outcome} ${code}`).values()];
  if (groups.length === 1)
    return `${rows.length === 1 ? 'a send' : `the last ${rows.length} sends`} ${describeOutcome(rows)}`;
  return `of the last ${rows.length} sends ${groups.map((group) => `${group.length} ${describeOutcome(group)}`).join(' and ')}`;
}

/**
 * Returns a function that describes a list of message keys, for example as `it lacked 2 messages (a, b)`.
 * @param verb the words before the count
 */
export function describeKeys(verb: string): (keys: readonly string[]) => string {
  return (keys) => `${verb} ${keys.length} ${keys.length === 1 ? 'message' : 'messages'} (${listText(keys)})`;
}

const remarkLengthMax = 120;

function describeOutcome(rows: readonly SendAttempt[]): string {
  const { outcome, code, remark } = rows.at(-1)!;
  const why = remark ? ` (${remark.slice(0, remarkLengthMax)})` : '';
  if (outcome === 'unknown') return `got no response${why}`;
  if (outcome !== 'refused') return `ended with ${outcome}`;
  return `${rows.length === 1 ? 'was' : 'were'} refused${code === null ? '' : ` with code ${code}`}${why}`;
}
