// Determines the state of each acknowledged message in one check.
import { redeliveryDeadlineMs } from '../deadlines.ts';
import { keysOf, type SendRow } from '../history/ledger.ts';
import { type MessagesInput, isAnomalyTolerated } from '../history/messages-reading.ts';
import { deliveryKindOf, isAcknowledged, isHeldBackMessage, isReceipt, isRolledBack } from '../history/rows.ts';
import type { EarlierFindings, MessageStatus } from '../message-status.ts';
import type { ConsumptionCheck } from './consumption.ts';
import { createOvertakenPredicate, deliveryProgressByKey } from './held-messages.ts';
import { type MasterContents, messageQueueKey } from './master-read.ts';

export function messageStatuses(
  reading: MessagesInput,
  read: MasterContents,
  consumption: ConsumptionCheck,
  earlier: EarlierFindings,
): MessageStatus[] {
  const { sends, stored, standing, sacrificed, truncated, logKeys, marks, untilMs } = reading;
  const progress = deliveryProgressByKey(reading);
  const isOvertaken = createOvertakenPredicate(reading, progress);

  /** Returns the violation `id` by which known issues distinguish the kinds of loss in continuing traffic. */
  function causeOf({ key }: SendRow, isGone: boolean): string | undefined {
    if (untilMs === undefined) return marks?.id;
    if (truncated?.has(key)) return 'delivery-truncated';
    return isGone ? 'skipped' : 'stalled';
  }

  function missingState(send: SendRow, isGone: boolean): MessageStatus['state'] {
    if (isGone || marks?.isOvertaken) return 'gone';
    return read.isInDoubt(send) ? 'unserved' : 'missing';
  }

  function statusOf(send: SendRow): MessageStatus {
    const { key } = send;
    const kind = deliveryKindOf(send);
    const receipt = isReceipt(send) && !send.isProtected ? send : undefined;
    const found: MessageStatus = { key, kind, send: receipt, state: 'found' };
    if (stored === null || standing === 'replaced') return { ...found, state: 'unread' };
    if (isRolledBack(send)) return { ...found, state: 'deleted' };

    const followed = progress.get(key);
    if (followed !== undefined) {
      const isIntact = read.has(send);
      if (followed.arrivedMs !== undefined) return { ...found, isIntact };
      return { ...found, isIntact, state: followed.isRecalled ? 'deleted' : missingState(send, isOvertaken(send)) };
    }
    if (read.has(send)) return consumption.statusOf(send, found, causeOf(send, false));
    if (isAnomalyTolerated(reading, 'drained-stores') && consumption.has(key)) return found;
    if (sacrificed?.has(key) || read.isDeleted(send)) return { ...found, state: 'deleted' };
    if (kind === 'message' || kind === 'pop')
      return { ...found, kind: 'message', id: marks?.id, state: missingState(send, read.isGone(send)) };
    const isGone = isOvertaken(send);
    return { ...found, id: causeOf(send, isGone), state: missingState(send, isGone) };
  }

  function withLog(status: MessageStatus, send: SendRow): MessageStatus {
    if (!logKeys?.has(send.key)) return status;
    if (status.isCopy) return { ...status, traits: ['in-log'] };
    // A timer, delayed or transactional message is written a second time when it is released, and an allowed loss can
    // remove just that second record.
    const isIntact = read.has(send) || (!isHeldBackMessage(send) && !read.mayBeLeftOver(send));
    return { ...status, ...(isReceipt(send) && { send }), traits: ['in-log'], ...(isIntact && { isIntact }) };
  }

  const due = sends.filter((send) => isAcknowledged(send) && dueMsOf(send, read, consumption) < (untilMs ?? Infinity));
  const isQueueEmpty = emptyQueuesIn(reading);
  const statuses = due.map((send): MessageStatus => {
    const status = withLog(statusOf(send), send);
    if (status.state === 'found' || !isQueueEmpty(send)) return status;
    return Object.assign(status, { traits: [...(status.traits ?? []), 'empty-queue'] });
  });
  // After a loss has been reported, ignore messages skipped by a consumer that was ahead of its queue. That is a
  // consequence of the loss.
  return statuses.filter(({ id }) => !(earlier.hasLoss && id === 'consumer-ahead'));
}

/**
 * Returns the time from which a message must have arrived. A transaction check or a POP redelivery takes longer than
 * most faults, so a check between faults leaves out recent messages that still wait for either.
 */
function dueMsOf(send: SendRow, read: MasterContents, consumption: ConsumptionCheck): number {
  const { kind, key, answeredMs = 0, dueMs = 0 } = send;
  const isUndecided = kind === 'transactional' && !read.has(send);
  const isInvisible = kind === 'pop' && read.has(send) && !consumption.has(key);
  return Math.max(dueMs, answeredMs + (isUndecided || isInvisible ? redeliveryDeadlineMs : 0));
}

/**
 * Returns a predicate that is true for a send if the master, read in full, serves no acknowledged message in that
 * send's queue.
 */
function emptyQueuesIn(reading: MessagesInput): (send: SendRow) => boolean {
  const { sends, stored, standing } = reading;
  if (standing === undefined || !isAnomalyTolerated(reading, 'slow-queues')) return () => false;
  const acknowledged = keysOf(sends.filter(isAcknowledged));
  const served = new Set(stored?.filter(({ key }) => acknowledged.has(key)).map(messageQueueKey));
  return (send) => !served.has(messageQueueKey(send));
}
