// Sums up the journal of a simulated search, for its summary and for `matrix/simulations.ndjson`.
import type { SimulatedFailureOutcome, SimulatedFigures } from '../../../model/known-issues/simulations.ts';
import type { JournalEntry } from '../journal.ts';

export function simulatedFigures(entries: readonly JournalEntry[]): SimulatedFigures {
  let checks = 0;
  let run = 0;
  let longestRun = 0;
  for (const { injected = [], verdict } of entries) {
    checks += injected.length;
    run = verdict === 'pass' ? run + injected.length : 0;
    longestRun = Math.max(longestRun, run);
  }
  return { clusters: entries.length, checks, longestRun, failures: failuresIn(entries), stops: stopsIn(entries) };
}

function outcomesOf({ loss, allowed, diverged, failed, verdict }: JournalEntry): SimulatedFailureOutcome[] {
  const found = {
    lost: loss === 'yes',
    diverged,
    unrecovered: failed?.includes('recovery'),
    unknown: verdict === 'inconclusive',
  };
  const all = { ...found, allowed, other: verdict !== 'pass' && !Object.values(found).includes(true) };
  return (Object.keys(all) as SimulatedFailureOutcome[]).filter((outcome) => all[outcome]);
}

function failuresIn(entries: readonly JournalEntry[]): SimulatedFigures['failures'] {
  const kindOf = (entry: JournalEntry) => ({
    outcomes: outcomesOf(entry),
    hadPowerLoss: (entry.injected ?? []).flat().includes('power-loss'),
    issues: (entry.knownIssues ?? []).toSorted(),
    ...(entry.verdict === 'fail' && ({ unexplained: true } as const)),
  });
  const failed = entries.filter(({ verdict, allowed }) => verdict !== 'pass' || allowed);
  return Array.from(Map.groupBy(failed, (entry) => JSON.stringify(kindOf(entry))).values(), (same) => ({
    ...kindOf(same[0]!),
    seeds: same.map(({ schedule }) => schedule.seed!),
  }));
}

function stopsIn(entries: readonly JournalEntry[]): SimulatedFigures['stops'] {
  const all = entries.flatMap(({ simulated }) => simulated?.stops ?? []);
  // Group enumerated cases by their enumeration, which is the prefix of their name. A single case occurs too rarely for
  // a meaningful figure.
  const byRound = Map.groupBy(all, ([round]) => round.split(':')[0]!);
  const rows = [...byRound.keys()].sort().map((round) => {
    const ofRound = byRound.get(round)!;
    const ended = ofRound.flatMap(([, ms]) => ms ?? []).sort((a, b) => a - b);
    const count = ofRound.length;
    return [
      round,
      {
        count,
        unended: count - ended.length,
        medianMs: ended[count >> 1] ?? null,
        longestMs: ended[count - 1] ?? null,
      },
    ] as const;
  });
  return Object.fromEntries(rows);
}
