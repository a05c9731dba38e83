// Detects messages that a consumer skipped because of a log truncation. A truncation frees queue offsets that the
// consumer has already passed, so it never reads the new messages that get those offsets.
import { LossAllowances } from './allowance.ts';
import type { Delivery } from './history/ledger.ts';
import type { GroupEvidence } from './history/reading.ts';
import type { LossEvent } from './account.ts';
import { maxResponseArrivalMs } from './invariants/checker.ts';
import { queueOffsetName } from './invariants/messages.ts';

interface Displacement {
  /**
   * The event, if any, after which the settings allow the loss of the message that the consumer had read at this
   * offset.
   */
  readonly by?: LossEvent;
}

/**
 * Returns a function that checks whether a consumer had already read a different message at the queue offset of an
 * undelivered message.
 */
export function createDisplacementFinder(
  deliveries: readonly Delivery[],
  group?: GroupEvidence,
): (entry: Delivery) => Displacement | undefined {
  let known:
    | { readonly places: ReadonlyMap<string, Delivery[]>; readonly periods: LossAllowances['periods'] }
    | undefined;
  return (entry) => {
    // Build the index only on first use, because most checks find no undelivered message.
    known ??= {
      places: Map.groupBy(deliveries, queueOffsetName),
      periods: group === undefined ? [] : new LossAllowances(group).periods,
    };
    const others = known.places.get(queueOffsetName(entry));
    if (others === undefined) return undefined;
    const by = known.periods.find(({ broker, afterMs, untilMs }) =>
      others.some(
        ({ address, readMs }) =>
          (group!.brokers.get(address) ?? broker) === broker &&
          readMs > afterMs &&
          readMs <= untilMs + maxResponseArrivalMs,
      ),
    );
    return { by };
  };
}
