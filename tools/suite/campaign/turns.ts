import type { Finding, Journal } from './journal.ts';

/** While something is examined, it gets so many runs for each new schedule. */
const examinedEach = 3;

interface Work {
  readonly journal: Pick<Journal, 'next'>;
  readonly stop: AbortSignal;
  /** So many new schedules are run at a time. */
  readonly inARound: number;
  readonly runRound: () => Promise<void>;
  /** Returns early when it is stopped, and awaits `afterRuns` after each of its runs. */
  readonly examine: (finding: Finding, stop: AbortSignal, afterRuns: (count: number) => Promise<void>) => Promise<void>;
}

/**
 * Shares the time of a campaign until it is stopped. On a release of Apache one finding can take an hour to shrink: so new schedules keep running
 * meanwhile, and a graver finding takes its place.
 */
export async function takeTurns({ journal, stop, inARound, runRound, examine }: Work): Promise<void> {
  let sinceRound = 0;
  const round = async () => {
    sinceRound = 0;
    await runRound();
  };
  const examineUntilGraver = async (finding: Finding) => {
    const graver = new AbortController();
    await examine(finding, AbortSignal.any([stop, graver.signal]), async (count) => {
      sinceRound += count;
      if (sinceRound >= examinedEach * inARound) await round();
      if (journal.next?.cause !== finding.cause) graver.abort();
    });
  };
  while (!stop.aborted) {
    const finding = journal.next;
    await (finding === undefined ? round() : examineUntilGraver(finding));
  }
}
