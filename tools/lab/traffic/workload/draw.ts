// The random choices of the production workload, which are the same on real and on simulated clusters.
import type { Random } from '../../../../reference-impl/base/random.ts';
import { type DeliveryDelay, delayByLevel, delayLevelsMs, delayByTimer } from '../sender.ts';
import { type MessageKind, messageKinds } from './kinds.ts';
import type { TransactionDecision } from '../../judge/history/ledger.ts';

const batchSize = 3;
const shortTimerMs = { least: 500, more: 3_000 };
/**
 * Long timer messages become due together at multiples of this interval, so that the commit log can be idle in between.
 * They stay pending across a fault or two.
 */
export const longTimerIntervalMs = 20_000;

export interface RandomSendChoice {
  /** The number of messages. */
  readonly count: number;
  readonly hold?: DeliveryDelay;
  readonly decision?: TransactionDecision;
  /** True if the producer sends no decision, so that the broker has to check the transaction. */
  readonly awaitsCheck?: boolean;
}

/**
 * Randomly chooses the details of one send of this kind: its message count, delay or transaction decision.
 * @param isBrief if true, chooses no long timers and no undecided transactions
 */
export function chooseRandomSend(kind: MessageKind, random: Random, nowMs: number, isBrief = false): RandomSendChoice {
  if (kind === 'delayed') return { count: 1, hold: { ...delayByLevel(1), dueMs: nowMs + delayLevelsMs[0]! } };
  if (kind === 'transactional')
    return {
      count: 1,
      decision: random.int(4) === 0 ? 'ROLLBACK_MESSAGE' : 'COMMIT_MESSAGE',
      awaitsCheck: !isBrief && random.int(8) === 0,
    };
  if (kind !== 'timer') return { count: kind === 'batch' ? batchSize : 1 };
  const isLong = !isBrief && random.int(3) === 0;
  const dueMs = isLong
    ? (Math.ceil(nowMs / longTimerIntervalMs) + 1) * longTimerIntervalMs
    : nowMs + shortTimerMs.least + random.int(shortTimerMs.more);
  return { count: 1, hold: delayByTimer(dueMs) };
}

export function chooseKindsForTick(kinds: readonly MessageKind[], random: Random, tickMs: number): MessageKind[] {
  return kinds.filter((kind) => random.next() < (messageKinds[kind].perSecond * tickMs) / 1000);
}

export function kindsForBurst(kinds: readonly MessageKind[]): MessageKind[] {
  return [...kinds, ...kinds];
}

/** Returns the kinds in random order, so that any kind can be the first message that a fault affects. */
export function inRandomOrder(kinds: readonly MessageKind[], random: Random): MessageKind[] {
  const left = [...kinds];
  return kinds.map(() => left.splice(random.int(left.length), 1)[0]!);
}
