// A truncation frees queue offsets that a consumer has already passed. It then skips the messages that get those
// offsets.
import { Allowances } from './allowance.ts';
import type { Delivery } from './history/ledger.ts';
import type { GroupEvidence } from './history/reading.ts';
import type { LossEvent } from './account.ts';
import { arrivalMs } from './invariants/checker.ts';
import { placeName } from './invariants/messages.ts';

interface Displacement {
  /** The event after which the settings allow the message that the consumer had read to vanish. */
  readonly by?: LossEvent;
}

/** Returns a function that tells whether a consumer had read another message at the offset of an undelivered one. */
export function displacementsIn(
  deliveries: readonly Delivery[],
  group?: GroupEvidence,
): (entry: Delivery) => Displacement | undefined {
  let known: { readonly places: ReadonlyMap<string, Delivery[]>; readonly periods: Allowances['periods'] } | undefined;
  return (entry) => {
    // Most readings have no undelivered message.
    known ??= {
      places: Map.groupBy(deliveries, placeName),
      periods: group === undefined ? [] : new Allowances(group).periods,
    };
    const others = known.places.get(placeName(entry));
    if (others === undefined) return undefined;
    const by = known.periods.find(({ broker, afterMs, untilMs }) =>
      others.some(
        ({ address, readMs }) =>
          (group!.brokers.get(address) ?? broker) === broker && readMs > afterMs && readMs <= untilMs + arrivalMs,
      ),
    );
    return { by };
  };
}
