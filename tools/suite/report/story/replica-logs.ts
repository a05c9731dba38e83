// How the commit log of each replica grew and shrank, from the observer's polls and the truncations that the replica
// logged.
import { type LogEndSample, type LogEpoch, logEndsFile } from '../../../lab/run/log-ends.ts';
import type { MergedLogEntry } from '../logs/entry.ts';
import { labEntry } from '../logs/lab-entries.ts';
import { offsetText } from '../text/replica-words.ts';

/** The state of a replica's commit log at some time between `fromMs` and `atMs`. */
export interface LogState {
  readonly fromMs: number;
  readonly atMs: number;
  readonly endOffset: number;
  readonly epochs: readonly LogEpoch[];
  readonly evidence: MergedLogEntry;
}

/**
 * The removal of the bytes between `toOffset` and `fromOffset` from a log, between two states. More bytes may have been
 * written and removed between the polls.
 */
export interface Truncation {
  readonly before: LogState;
  readonly after: LogState;
  readonly fromOffset: number;
  readonly toOffset: number;
}

export interface ReplicaHistory {
  readonly broker: string;
  /** The broker's group. Null if the broker was never polled. */
  readonly group: string | null;
  readonly states: readonly LogState[];
}

/** A poll this close to a logged truncation may have come before or after it. */
const marginMs = 50;

export function replicaHistories(
  samples: readonly LogEndSample[],
  entries: readonly MergedLogEntry[],
): ReplicaHistory[] {
  const cuts = entries.filter(({ meaning }) => meaning?.cut !== undefined);
  const numbered = samples.map((sample, i) => ({ sample, line: i + 1 }));
  const brokers = new Set([...samples.map(({ broker }) => broker), ...cuts.map(({ source }) => source)]);
  return [...brokers].sort().map((broker) => {
    const polls = numbered.filter(({ sample }) => sample.broker === broker);
    const logged = cuts.filter(({ source }) => source === broker);
    return { broker, group: polls[0]?.sample.group ?? null, states: withLoggedCuts(polledStates(polls), logged) };
  });
}

function polledStates(polls: readonly { readonly sample: LogEndSample; readonly line: number }[]): LogState[] {
  let epochs: readonly LogEpoch[] = [];
  return polls.map(({ sample, line }) => {
    const { askedMs, atMs, broker, endOffset } = sample;
    epochs = sample.epochs ?? epochs;
    const last = epochs
      .slice(-3)
      .map(({ epoch, startOffset }) => `epoch ${epoch} begins at ${offsetText(startOffset)}`);
    const text = `${[`The log of ${broker} ends at ${offsetText(endOffset)}`, ...last].join('; ')}.`;
    return { fromMs: askedMs, atMs, endOffset, epochs, evidence: labEntry(logEndsFile, line, atMs, text) };
  });
}

function withLoggedCuts(polled: readonly LogState[], cuts: readonly MergedLogEntry[]): LogState[] {
  const overlaps = (state: LogState, { atMs, isCoarse }: MergedLogEntry) =>
    state.atMs >= atMs - marginMs && state.fromMs <= atMs + (isCoarse ? 1000 : marginMs);
  const certain = polled.filter((state) => !cuts.some((cut) => overlaps(state, cut)));
  const logged = cuts.flatMap((evidence) => {
    const { fromOffset, toOffset } = evidence.meaning!.cut!;
    const { atMs } = evidence;
    const epochs = polled.findLast((state) => state.atMs < atMs)?.epochs ?? [];
    const kept = epochs.filter(({ startOffset }) => startOffset <= toOffset);
    return [
      { fromMs: atMs, atMs, endOffset: fromOffset, epochs, evidence },
      { fromMs: atMs, atMs, endOffset: toOffset, epochs: kept, evidence },
    ];
  });
  return [...certain, ...logged].sort((a, b) => a.atMs - b.atMs);
}

/** The epoch in which the byte at an offset was written, according to the replica. */
export function epochAt({ epochs }: Pick<LogState, 'epochs'>, offset: number): number | null {
  return epochs.findLast(({ startOffset }) => startOffset <= offset)?.epoch ?? null;
}

/**
 * Returns the truncations of a replica's log. A log can be truncated and grow again between two polls; this is detected
 * by a later epoch that begins within the log's former length.
 */
export function truncationsOf({ states }: ReplicaHistory): Truncation[] {
  return states.slice(1).flatMap((after, i) => {
    const before = states[i]!;
    const lastEpoch = before.epochs.at(-1)?.epoch ?? Infinity;
    const nextStart = after.epochs.find(({ epoch }) => epoch > lastEpoch)?.startOffset ?? Infinity;
    const toOffset = Math.min(after.endOffset, nextStart);
    return toOffset < before.endOffset ? [{ before, after, fromOffset: before.endOffset, toOffset }] : [];
  });
}
