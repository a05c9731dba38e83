import type { CampaignFinding, CampaignJournal } from './journal.ts';

/** While a finding is being examined, this many reruns are made for each new schedule that is run. */
const examinedEach = 3;

interface Work {
  readonly journal: Pick<CampaignJournal, 'next'>;
  readonly stop: AbortSignal;
  readonly inARound: number;
  readonly runRound: () => Promise<void>;
  /**
   * Reruns and shrinks a finding. It must return early when stopped, and await `afterRuns` between its batches of runs.
   */
  readonly examine: (
    finding: CampaignFinding,
    stop: AbortSignal,
    afterRuns: (count: number) => Promise<void>,
  ) => Promise<void>;
}

/**
 * Divides a campaign's time between new schedules and findings, until stopped. On an Apache release, shrinking one
 * finding can take an hour, so new schedules keep running meanwhile and a more severe finding preempts it.
 */
export async function interleaveRoundsAndFindings({ journal, stop, inARound, runRound, examine }: Work): Promise<void> {
  let sinceRound = 0;
  const round = async () => {
    sinceRound = 0;
    await runRound();
  };
  const examineUntilGraver = async (finding: CampaignFinding) => {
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
