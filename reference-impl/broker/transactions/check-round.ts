import type { Release } from '../../base/release.ts';
import { decodeRecord } from '../../message/record.ts';
import type { MessageToStore } from '../../message/types.ts';
import type { Connection } from '../../remoting/types.ts';
import type { AppendRefusal, AppendResult, MessageStore } from '../../store/types.ts';
import { transactionCheckRequest } from './check-request.ts';
import { givenUpMessage, halfCopy } from './half-message.ts';
import type { OpenHalfMessage, OpenHalfMessages } from './open-half-messages.ts';
import type { SlicedWork } from './slices.ts';
import { type CheckLimits, checkVerdict } from './verdict.ts';

/** An open half message this far behind the end of its queue is copied forward, to bound what the next master reads. */
const queueLagMax = 50_000;

export interface CheckSources {
  readonly release: Release;
  readonly brokerName: string;
  readonly store: Pick<MessageStore, 'append' | 'writeNow' | 'lookMessage' | 'confirmOffset'>;
  readonly nowMs: number;
  readonly limits: CheckLimits;
  /** Returns a connection to one of the group's producers, or null if none is online. */
  readonly producer: (group: string) => Pick<Connection, 'oneway'> | null;
  readonly place: (copy: MessageToStore) => AppendResult | AppendRefusal;
  /** Called when a half message is given up and will not be checked again. */
  readonly gaveUp: (half: OpenHalfMessage) => void;
}

/** The number of check requests sent after one write. */
const questionsMax = 16;

/**
 * Sends one check for each half message that is due. Each check refers to a new copy of the half record with an
 * incremented count, which is written first so that the response cannot precede it. A check counts only if a producer
 * is online.
 */
export function* transactionCheckRound(halves: OpenHalfMessages, sources: CheckSources): SlicedWork<void> {
  const { store } = sources;
  const last = halves.last?.queueOffset ?? -1;
  let questions: (() => void)[] = [];
  let seen = 0;
  const ask = () => {
    store.writeNow();
    for (const question of questions) question();
    questions = [];
  };
  for (const half of halves.values()) {
    if (half.queueOffset > last) break;
    const question = check(half, last, sources);
    if (question === 'STORE_REFUSES') break;
    if (question !== null) questions.push(question);
    if (questions.length === questionsMax) ask();
    if (++seen % questionsMax === 0) yield 0;
  }
  ask();
}

const nothing = () => {};

/** Returns null if nothing is due, or else the action to run after the records are written. */
function check(half: OpenHalfMessage, last: number, sources: CheckSources): (() => void) | 'STORE_REFUSES' | null {
  const { store, release, brokerName, nowMs, limits, producer, place, gaveUp } = sources;
  const next = checkVerdict(half, nowMs, limits);
  const isLate = last - half.queueOffset > queueLagMax;
  const asked = next === 'ASK' ? producer(half.producerGroup) : null;
  if (half.physicalOffset >= store.confirmOffset || (next !== 'GIVE_UP' && asked === null && !isLate)) return null;
  const bytes = store.lookMessage(half.physicalOffset);
  // If retention has deleted the record, give the message up without saving a copy.
  const record = bytes === null ? null : decodeRecord(bytes);
  if (record === null || next === 'GIVE_UP') {
    if (record !== null && typeof store.append(givenUpMessage(record)) === 'string') return 'STORE_REFUSES';
    gaveUp(half);
    return nothing;
  }
  const checkTimes = half.checkTimes + (asked === null ? 0 : 1);
  const copy = place(halfCopy(record, checkTimes, release));
  if (typeof copy === 'string') return 'STORE_REFUSES';
  if (asked === null) return nothing;
  return () => asked.oneway(transactionCheckRequest(record, checkTimes, copy, release, brokerName));
}
