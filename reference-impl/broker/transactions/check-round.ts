import type { Release } from '../../base/release.ts';
import { decodeRecord } from '../../message/record.ts';
import type { MessageToStore } from '../../message/types.ts';
import type { Connection } from '../../remoting/types.ts';
import type { AppendRefusal, AppendResult, MessageStore } from '../../store/types.ts';
import { transactionCheckRequest } from './check-request.ts';
import { toGivenUpMessage, copyHalfRecord } from './half-message.ts';
import type { OpenHalfMessage, OpenHalfMessages } from './open-half-messages.ts';
import type { SlicedWork } from './slices.ts';
import { type TransactionCheckLimits, decideTransactionCheck } from './verdict.ts';

/**
 * If an open half message is more than this many records behind the end of its queue, it is copied to the end. This
 * limits how much the next master must read.
 */
const queueLagMax = 50_000;

export interface TransactionCheckSources {
  readonly release: Release;
  readonly brokerName: string;
  readonly store: Pick<MessageStore, 'append' | 'writeNow' | 'lookMessage' | 'confirmOffset'>;
  readonly nowMs: number;
  readonly limits: TransactionCheckLimits;
  /** Returns a connection to one of the group's producers, or null if none is online. */
  readonly producer: (group: string) => Pick<Connection, 'oneway'> | null;
  readonly place: (copy: MessageToStore) => AppendResult | AppendRefusal;
  /** Called when the broker gives up on a half message, which will not be checked again. */
  readonly gaveUp: (half: OpenHalfMessage) => void;
}

/** How many check requests are collected before the store is written and they are sent. */
const checksPerWriteMax = 16;

/**
 * Sends one check request for each half message that is due. Each request refers to a new copy of the half record, with
 * an incremented check count. The copy is written first, so that the producer's response cannot precede it. A check is
 * counted only if a producer is online.
 */
export function* transactionCheckRound(halves: OpenHalfMessages, sources: TransactionCheckSources): SlicedWork<void> {
  const { store } = sources;
  const last = halves.last?.queueOffset ?? -1;
  let pendingChecks: (() => void)[] = [];
  let seen = 0;
  const ask = () => {
    store.writeNow();
    for (const sendCheck of pendingChecks) sendCheck();
    pendingChecks = [];
  };
  for (const half of halves.values()) {
    if (half.queueOffset > last) break;
    const sendCheck = check(half, last, sources);
    if (sendCheck === 'STORE_REFUSES') break;
    if (sendCheck !== null) pendingChecks.push(sendCheck);
    if (pendingChecks.length === checksPerWriteMax) ask();
    if (++seen % checksPerWriteMax === 0) yield 0;
  }
  ask();
}

const nothing = () => {};

/**
 * Checks, copies or gives up one half message. Returns the action to run after the new records are written, null if
 * nothing is due, or STORE_REFUSES if an append failed.
 */
function check(
  half: OpenHalfMessage,
  last: number,
  sources: TransactionCheckSources,
): (() => void) | 'STORE_REFUSES' | null {
  const { store, release, brokerName, nowMs, limits, producer, place, gaveUp } = sources;
  const next = decideTransactionCheck(half, nowMs, limits);
  const isLate = last - half.queueOffset > queueLagMax;
  const asked = next === 'ASK' ? producer(half.producerGroup) : null;
  if (half.physicalOffset >= store.confirmOffset || (next !== 'GIVE_UP' && asked === null && !isLate)) return null;
  const bytes = store.lookMessage(half.physicalOffset);
  // If retention has deleted the record, give the message up without saving a copy.
  const record = bytes === null ? null : decodeRecord(bytes);
  if (record === null || next === 'GIVE_UP') {
    if (record !== null && typeof store.append(toGivenUpMessage(record)) === 'string') return 'STORE_REFUSES';
    gaveUp(half);
    return nothing;
  }
  const checkTimes = half.checkTimes + (asked === null ? 0 : 1);
  const copy = place(copyHalfRecord(record, checkTimes, release));
  if (typeof copy === 'string') return 'STORE_REFUSES';
  if (asked === null) return nothing;
  return () => asked.oneway(transactionCheckRequest(record, checkTimes, copy, release, brokerName));
}
