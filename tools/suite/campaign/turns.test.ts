import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { CampaignFinding } from './journal.ts';
import { interleaveRoundsAndFindings } from './turns.ts';

/**
 * Traces a campaign up to its fifth round: a dot for each round, and the cause for each batch of two examining runs.
 * @param found the cause found in each round. Later ones are more severe, and each takes five batches to examine.
 */
async function turns(found: readonly string[]): Promise<string> {
  const end = new AbortController();
  const open: { cause: string; runs: number }[] = [];
  let done = '';
  let rounds = 0;
  await interleaveRoundsAndFindings({
    journal: {
      get next() {
        return open.at(-1) as CampaignFinding | undefined;
      },
    },
    stop: end.signal,
    inARound: 2,
    runRound() {
      done += '.';
      const cause = found[rounds++];
      if (cause !== undefined) open.push({ cause, runs: 0 });
      if (rounds === 5) end.abort();
      return Promise.resolve();
    },
    async examine({ cause }, stop, afterRuns) {
      const turn = open.find((candidate) => candidate.cause === cause)!;
      while (turn.runs < 5 && !stop.aborted) {
        turn.runs++;
        done += cause;
        await afterRuns(2);
      }
      if (!stop.aborted) open.splice(open.indexOf(turn), 1);
    },
  });
  return done;
}

test('new schedules keep running while a finding is examined', async () => {
  assert.equal(await turns(['a']), '.aaa.aa...');
});

test('a more severe finding preempts the current examination, which resumes afterwards', async () => {
  assert.equal(await turns(['a', 'B']), '.aaa.BBB.BBa.a.');
});
