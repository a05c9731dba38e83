import { type SendAttempt, type Delivery, type Violation, countedViolation } from '../history/ledger.ts';
import { checkStoredOnce } from './duplicates.ts';
import {
  checkAtAcknowledgedOffset,
  checkNoUnsentMessages,
  checkOneMessagePerOffset,
  checkOrderWithinQueue,
} from './messages.ts';
import { isAcknowledgedWithOffset } from '../history/rows.ts';

/** The sends of a stock producer and the deliveries of a stock consumer on one topic, and the topic's final content. */
export interface ClientRun {
  readonly attempts: readonly SendAttempt[];
  readonly deliveries: readonly Delivery[];
  /** Every message that the master returns after the run. */
  readonly log: readonly Delivery[];
  /** When the group lost its master, in ms since the epoch. Null if it did not. */
  readonly lostAtMs: number | null;
}

/** One send call makes up to this many attempts (`retryTimesWhenSendFailed` is 2) and reports only the last. */
const triesPerCall = 3;

/**
 * Returns the violations of a run, except losses, which `judgeMessages` finds. If no master was lost, every send must
 * succeed and every message must arrive exactly once.
 */
export function checkClientRun({ attempts, deliveries, log, lostAtMs }: ClientRun): Violation[] {
  const undisturbed = lostAtMs === null;
  return [
    ...checkNoUnsentMessages(attempts, [...deliveries, ...log]),
    ...checkOneMessagePerOffset(attempts, [...deliveries, ...log]),
    ...checkOrderWithinQueue(attempts),
    ...checkStoredOnce({ sends: undisturbed ? attempts : attempts.flatMap(withHiddenTries), stored: log }),
    ...checkAtAcknowledgedOffset(attempts.filter(isAcknowledgedWithOffset), log),
    ...(undisturbed ? disturbances(attempts, deliveries) : []),
  ];
}

/** Counts the deliveries after the first of each key, whether redelivered or stored again by a retry. */
export function duplicateCount(deliveries: readonly Delivery[]): number {
  return deliveries.length - new Set(deliveries.map(({ key }) => key)).size;
}

/** Adds the client's internal retries, each of which may have stored the message without a response. */
function withHiddenTries(attempt: SendAttempt): SendAttempt[] {
  const hidden: SendAttempt = { ...attempt, outcome: 'unknown', queueOffset: null, offsetMsgId: null };
  return [...Array.from({ length: triesPerCall - 1 }, () => hidden), attempt];
}

function disturbances(attempts: readonly SendAttempt[], deliveries: readonly Delivery[]): Violation[] {
  const failed = attempts.filter(({ outcome }) => outcome !== 'SEND_OK');
  const again = [...Map.groupBy(deliveries, ({ key }) => key).values()].flatMap((rows) => rows.slice(1));
  return [
    ...(failed.length > 0
      ? [countedViolation('undisturbed', failed.length, 'sends failed although no master was lost', failed)]
      : []),
    ...(again.length > 0
      ? [countedViolation('undisturbed', again.length, 'messages were redelivered although no master was lost', again)]
      : []),
  ];
}
