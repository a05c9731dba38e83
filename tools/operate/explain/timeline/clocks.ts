import type { LogEvent, LogEvidence } from '../input/evidence.ts';
import { firstAfter, binarySearchFirstIndex, lastAtOrBefore } from './time-search.ts';

/** The clock skew of one machine: how far its clock is ahead of the controllers' clock. */
export interface ClockSkew {
  readonly source: string;
  readonly aheadMs: number;
}

/**
 * The longest normal delay until a broker learns that it was elected. Brokers poll the controller every few seconds.
 */
const usualMs = 10_000;
/** Tolerance for rounding, because most logs have timestamps in whole seconds. */
const roundingMs = 1500;

/**
 * Detects clock skew by comparing two events that are nearly simultaneous: the controller elects a master, and the
 * broker becomes master. The skew of a server that never became master cannot be detected.
 */
export function detectClockSkews({ facts }: LogEvidence): ClockSkew[] {
  const turnOf = ({ words }: LogEvent) => `${words.group} ${words.epoch} ${words.address}`;
  const sorted = (name: LogEvent['what']) => facts.filter(({ what }) => what === name).sort((a, b) => a.atMs - b.atMs);
  const elections = Map.groupBy(sorted('elected'), turnOf);
  const leaders = sorted('leads');
  const apartMs = new Map<string, number[]>();
  for (const fact of facts) {
    const { what, source, atMs } = fact;
    if (what !== 'becomesMaster') continue;
    // Take the matching election that is nearest in time. There can be several, because controllers that lost their
    // data reuse epochs.
    const same = elections.get(turnOf(fact)) ?? [];
    const [election] = [lastAtOrBefore(same, atMs) ?? [], firstAfter(same, atMs) ?? []]
      .flat()
      .sort((a, b) => Math.abs(atMs - a.atMs) - Math.abs(atMs - b.atMs));
    if (election === undefined || election.source === source) continue;
    if (findCommittingLeaderChange(leaders, election, fact) !== undefined) continue;
    if (!apartMs.has(source)) apartMs.set(source, []);
    apartMs.get(source)!.push(atMs - election.atMs);
  }
  return [...apartMs]
    .map(([source, each]) => ({ source, aheadMs: mostLikelySkewMs(each) }))
    .filter(({ aheadMs }) => aheadMs > usualMs || aheadMs < -roundingMs);
}

/**
 * Returns the change of controller leader that explains why a broker became master (`turn`) long after its election, if
 * there is one. A controller logs an election before it is committed, and if that controller has just lost its
 * majority, only the next leader commits the election.
 */
export function findCommittingLeaderChange(
  leaders: readonly LogEvent[],
  election: LogEvent,
  turn: LogEvent,
): LogEvent | undefined {
  const leader = lastAtOrBefore(leaders, turn.atMs + roundingMs);
  if (leader === undefined || turn.atMs - election.atMs <= usualMs) return undefined;
  return turn.atMs - leader.atMs <= usualMs ? leader : undefined;
}

/**
 * Returns the skew that fits the most elections. A single difference can be wrong if the log has only a later election
 * with the same epoch.
 */
function mostLikelySkewMs(apartMs: readonly number[]): number {
  const sorted = apartMs.toSorted((a, b) => a - b);
  const fitting = (aheadMs: number) =>
    binarySearchFirstIndex(sorted, (ms) => ms > aheadMs + usualMs) -
    binarySearchFirstIndex(sorted, (ms) => ms >= aheadMs);
  const [best] = apartMs
    .map((aheadMs) => ({ aheadMs, turns: fitting(aheadMs) }))
    .sort((a, b) => b.turns - a.turns || Math.abs(a.aheadMs) - Math.abs(b.aheadMs));
  return best!.aheadMs;
}

export function sortByCorrectedTime(facts: readonly LogEvent[], errors: readonly ClockSkew[]): LogEvent[] {
  const aheadMs = new Map(errors.map((error) => [error.source, error.aheadMs]));
  return facts
    .map((fact) => (aheadMs.has(fact.source) ? { ...fact, atMs: fact.atMs - aheadMs.get(fact.source)! } : fact))
    .sort((a, b) => a.atMs - b.atMs);
}
