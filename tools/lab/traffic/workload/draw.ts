// The random choices of the production workload, which are the same on real and on simulated clusters.
import type { Random } from '../../../../reference-impl/base/random.ts';
import { type Hold, levelHold, levelsMs, timerHold } from '../sender.ts';
import { type MessageKind, messageKinds } from './kinds.ts';
import type { TransactionDecision } from '../../judge/history/ledger.ts';

const batchSize = 3;
const shortTimerMs = { least: 500, more: 3_000 };
/**
 * Long timers outlast a fault or two. They fall due together at this interval, so that the log can be idle in between.
 */
export const longTimerMs = 20_000;

export interface DrawnSend {
  /** The number of messages. */
  readonly count: number;
  readonly hold?: Hold;
  readonly decision?: TransactionDecision;
  /** The producer sends no decision, so the broker has to check the transaction. */
  readonly awaitsCheck?: boolean;
}

/** @param isBrief no long timers and no undecided transactions */
export function drawSend(kind: MessageKind, random: Random, nowMs: number, isBrief = false): DrawnSend {
  if (kind === 'delayed') return { count: 1, hold: { ...levelHold(1), dueMs: nowMs + levelsMs[0]! } };
  if (kind === 'transactional')
    return {
      count: 1,
      decision: random.int(4) === 0 ? 'ROLLBACK_MESSAGE' : 'COMMIT_MESSAGE',
      awaitsCheck: !isBrief && random.int(8) === 0,
    };
  if (kind !== 'timer') return { count: kind === 'batch' ? batchSize : 1 };
  const isLong = !isBrief && random.int(3) === 0;
  const dueMs = isLong
    ? (Math.ceil(nowMs / longTimerMs) + 1) * longTimerMs
    : nowMs + shortTimerMs.least + random.int(shortTimerMs.more);
  return { count: 1, hold: timerHold(dueMs) };
}

export function kindsOfTick(kinds: readonly MessageKind[], random: Random, tickMs: number): MessageKind[] {
  return kinds.filter((kind) => random.next() < (messageKinds[kind].perSecond * tickMs) / 1000);
}

export function burstOf(kinds: readonly MessageKind[]): MessageKind[] {
  return [...kinds, ...kinds];
}

/** Any kind can then be the first message that a fault affects. */
export function inRandomOrder(kinds: readonly MessageKind[], random: Random): MessageKind[] {
  const left = [...kinds];
  return kinds.map(() => left.splice(random.int(left.length), 1)[0]!);
}
