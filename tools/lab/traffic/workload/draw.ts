// The random choices of the production workload, which are the same on real and on simulated clusters.
import type { Random } from '../../../../reference-impl/base/random.ts';
import { type MessageKind, messageKinds } from './kinds.ts';
import type { DrawnSend } from '../writes/send-kind.ts';

export function chooseRandomSend(kind: MessageKind, random: Random, nowMs: number, isBrief = false): DrawnSend {
  return messageKinds[kind].draw?.(random, nowMs, isBrief) ?? { count: 1 };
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
