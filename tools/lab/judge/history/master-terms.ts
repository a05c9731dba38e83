import type { Timed } from './events.ts';

/** A time during which one broker was the master of its group, possibly over several epochs. */
export interface MasterTerm {
  readonly broker: string;
  /** When the lab first saw this master, which is slightly after its election. */
  readonly seenMs: number;
}

/** The successive masters of a group in controller mode, according to the controllers and the brokers themselves. */
export function masterTerms(history: readonly Timed[], group: string): MasterTerm[] {
  const terms: MasterTerm[] = [];
  let newestEpoch = 0;
  for (const event of history) {
    if ((event.kind !== 'record' && event.kind !== 'claim') || event.group !== group) continue;
    const broker = event.kind === 'record' ? event.master : event.broker;
    if (broker === null || event.masterEpoch <= newestEpoch) continue;
    newestEpoch = event.masterEpoch;
    if (terms.at(-1)?.broker !== broker) terms.push({ broker, seenMs: event.atMs });
  }
  return terms;
}
