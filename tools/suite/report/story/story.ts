import type { TimedEvent } from '../../../lab/judge/history/events.ts';
import type { MergedLogEntry } from '../logs/entry.ts';
import type { ScenarioResult } from '../types.ts';
import type { ReplicaHistory } from './replica-logs.ts';

/** How a failure came about, as far as the evidence shows. */
export interface FailureStory {
  readonly title: string;
  /** The conclusion that is drawn from the sentences. */
  readonly summary: readonly string[];
  /** The story's sentences, in time order. */
  readonly sentences: readonly StorySentence[];
  /** When the events that led to the failure began. */
  readonly troubleMs: number;
}

export interface StorySentence {
  readonly atMs: number;
  readonly text: string;
  /** `context`: what happened around the failure. `unknown`: what the evidence does not show. */
  readonly role: 'fact' | 'context' | 'unknown';
  /** The log entry that supports the sentence. Null only if the role is `unknown`. */
  readonly evidence: MergedLogEntry | null;
}

export interface StorySources {
  readonly scenario: ScenarioResult;
  readonly timeline: readonly TimedEvent[];
  readonly replicas: readonly ReplicaHistory[];
  /** The entries of the servers' logs, in the order of time. */
  readonly entries: readonly MergedLogEntry[];
  /** The lab's entry for the check that failed. */
  readonly failure: MergedLogEntry;
}

/** Creates a sentence that cites a log entry, and is dated at that entry's time. */
export function sentenceFromEvidence(
  evidence: MergedLogEntry,
  role: StorySentence['role'],
  text = evidence.text,
): StorySentence {
  return { atMs: evidence.atMs, text, role, evidence };
}

export function inTimeOrder(sentences: readonly StorySentence[]): StorySentence[] {
  return sentences.toSorted((a, b) => a.atMs - b.atMs);
}

const sameMomentMs = 300;

/**
 * Groups sentences into the numbered items of a story. Each fact is a separate item, and context sentences from the
 * same moment share one.
 */
export function groupSentencesByMoment(sentences: readonly StorySentence[]): StorySentence[][] {
  const moments: StorySentence[][] = [];
  for (const sentence of sentences) {
    const last = moments.at(-1);
    const isSame =
      last?.[0]!.role === 'context' && sentence.role === 'context' && sentence.atMs - last[0].atMs <= sameMomentMs;
    if (isSame) last.push(sentence);
    else moments.push([sentence]);
  }
  return moments;
}
