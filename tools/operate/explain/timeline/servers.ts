import type { LogEvent } from '../input/evidence.ts';

export interface LoggedBroker {
  /** The broker's address or, if no line contains it, the name of its log source. */
  readonly address: string;
  readonly group: string;
  /** The id that the controllers assigned. */
  readonly id: string | null;
  /** The source of the broker's own logs; null if they are not in the input. */
  readonly source: string | null;
}

interface PartialBrokerInfo {
  group?: string;
  id?: string;
  source?: string;
}

/** The events that a broker logs about itself, which therefore identify its log source. */
const ownLines: ReadonlySet<LogEvent['what']> = new Set(['started', 'becomesMaster', 'hasRole']);

/**
 * Returns every broker whose address appears in an event or that led a DLedger group. `facts` must be sorted by time.
 */
export function brokersIn(facts: readonly LogEvent[]): LoggedBroker[] {
  const seen = new Map<string, PartialBrokerInfo>();
  for (const { what, words, source } of facts) {
    const { address, group, id } = words;
    if (address === undefined) continue;
    const broker = seen.get(address) ?? {};
    seen.set(address, broker);
    if (group !== undefined) broker.group = group;
    // The NameServer's `routeLost` line has the fixed-role id, which differs from the id assigned by controllers.
    if (id !== undefined && what !== 'routeLost') broker.id = id;
    if (ownLines.has(what)) broker.source = source;
  }
  const known = new Set(Array.from(seen.values(), ({ source }) => source));
  for (const { what, words, source } of facts)
    if (what === 'becomesDledgerMaster' && !known.has(source)) seen.set(source, { group: words.group!, source });
  return [...seen].flatMap(([address, { group, id = null, source = null }]) =>
    group === undefined ? [] : [{ address, group, id, source }],
  );
}
