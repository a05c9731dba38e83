// Decides what a reading shows of each acknowledged message.
import { redeliveryMs } from '../deadlines.ts';
import { keysOf, type Send } from '../history/ledger.ts';
import { type MessagesInput, tolerates } from '../history/messages-reading.ts';
import { deliveryKindOf, isAcknowledged, isHeld, isReceipt, isRolledBack } from '../history/rows.ts';
import type { Earlier, MessageStatus } from '../message-status.ts';
import type { Consumption } from './consumption.ts';
import { overtakenIn, progressOf } from './held-messages.ts';
import { type MasterRead, queueOf } from './master-read.ts';

export function statusesOf(
  reading: MessagesInput,
  read: MasterRead,
  consumption: Consumption,
  earlier: Earlier,
): MessageStatus[] {
  const { sends, stored, standing, sacrificed, truncated, logKeys, marks, untilMs } = reading;
  const progress = progressOf(reading);
  const isOvertaken = overtakenIn(reading, progress);

  /** The `id` by which known issues tell the losses of continuing traffic apart. */
  function causeOf({ key }: Send, isGone: boolean): string | undefined {
    if (untilMs === undefined) return marks?.id;
    if (truncated?.has(key)) return 'delivery-truncated';
    return isGone ? 'skipped' : 'stalled';
  }

  function missingState(send: Send, isGone: boolean): MessageStatus['state'] {
    if (isGone || marks?.isOvertaken) return 'gone';
    return read.isInDoubt(send) ? 'unserved' : 'missing';
  }

  function statusOf(send: Send): MessageStatus {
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
    if (tolerates(reading, 'drained-stores') && consumption.has(key)) return found;
    if (sacrificed?.has(key) || read.isDeleted(send)) return { ...found, state: 'deleted' };
    if (kind === 'message' || kind === 'pop')
      return { ...found, kind: 'message', id: marks?.id, state: missingState(send, read.isGone(send)) };
    const isGone = isOvertaken(send);
    return { ...found, id: causeOf(send, isGone), state: missingState(send, isGone) };
  }

  function withLog(status: MessageStatus, send: Send): MessageStatus {
    if (!logKeys?.has(send.key)) return status;
    if (status.isCopy) return { ...status, traits: ['in-log'] };
    // A held message is written again when it is due, and an allowed loss can cost that record alone.
    const isIntact = read.has(send) || (!isHeld(send) && !read.mayBeLeftOver(send));
    return { ...status, ...(isReceipt(send) && { send }), traits: ['in-log'], ...(isIntact && { isIntact }) };
  }

  const due = sends.filter((send) => isAcknowledged(send) && dueMsOf(send, read, consumption) < (untilMs ?? Infinity));
  const isQueueEmpty = emptyQueuesIn(reading);
  const statuses = due.map((send): MessageStatus => {
    const status = withLog(statusOf(send), send);
    if (status.state === 'found' || !isQueueEmpty(send)) return status;
    return Object.assign(status, { traits: [...(status.traits ?? []), 'empty-queue'] });
  });
  // After a reported loss, a consumer that is ahead of its queue is a consequence.
  return statuses.filter(({ id }) => !(earlier.hasLoss && id === 'consumer-ahead'));
}

/**
 * A transaction check or a POP redelivery takes longer than most faults, so a reading between faults leaves out younger
 * ones.
 */
function dueMsOf(send: Send, read: MasterRead, consumption: Consumption): number {
  const { kind, key, answeredMs = 0, dueMs = 0 } = send;
  const isUndecided = kind === 'transactional' && !read.has(send);
  const isInvisible = kind === 'pop' && read.has(send) && !consumption.has(key);
  return Math.max(dueMs, answeredMs + (isUndecided || isInvisible ? redeliveryMs : 0));
}

/** Returns whether a master that was read whole serves no acknowledged message in the queue of a send. */
function emptyQueuesIn(reading: MessagesInput): (send: Send) => boolean {
  const { sends, stored, standing } = reading;
  if (standing === undefined || !tolerates(reading, 'slow-queues')) return () => false;
  const acknowledged = keysOf(sends.filter(isAcknowledged));
  const served = new Set(stored?.filter(({ key }) => acknowledged.has(key)).map(queueOf));
  return (send) => !served.has(queueOf(send));
}
