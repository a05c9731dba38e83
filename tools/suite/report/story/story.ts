import type { Timed } from '../../../lab/judge/history/events.ts';
import type { Entry } from '../logs/entry.ts';
import type { ScenarioResult } from '../types.ts';
import type { ReplicaHistory } from './replica-logs.ts';

/** How a failure came about, as far as the evidence shows. */
export interface Story {
  readonly title: string;
  /** What the sentences add up to. */
  readonly summary: readonly string[];
  /** In the order of time. */
  readonly sentences: readonly Sentence[];
  /** When the events began that led to the failure. */
  readonly troubleMs: number;
}

export interface Sentence {
  readonly atMs: number;
  readonly text: string;
  /** `context`: what happened around the failure. `unknown`: what the evidence does not show. */
  readonly role: 'fact' | 'context' | 'unknown';
  /** Null only for what is unknown. */
  readonly evidence: Entry | null;
}

export interface StorySources {
  readonly scenario: ScenarioResult;
  readonly timeline: readonly Timed[];
  readonly replicas: readonly ReplicaHistory[];
  /** The entries of the servers' logs, in the order of time. */
  readonly entries: readonly Entry[];
  /** The lab's entry for the check that failed. */
  readonly failure: Entry;
}

/** A sentence at the time of its evidence. */
export function sentenceOn(evidence: Entry, role: Sentence['role'], text = evidence.text): Sentence {
  return { atMs: evidence.atMs, text, role, evidence };
}

export function inTimeOrder(sentences: readonly Sentence[]): Sentence[] {
  return sentences.toSorted((a, b) => a.atMs - b.atMs);
}

const sameMomentMs = 300;

/** The numbered items of a story. A fact stands alone, and the context of one moment shares an item. */
export function momentsOf(sentences: readonly Sentence[]): Sentence[][] {
  const moments: Sentence[][] = [];
  for (const sentence of sentences) {
    const last = moments.at(-1);
    const isSame =
      last?.[0]!.role === 'context' && sentence.role === 'context' && sentence.atMs - last[0].atMs <= sameMomentMs;
    if (isSame) last.push(sentence);
    else moments.push([sentence]);
  }
  return moments;
}
