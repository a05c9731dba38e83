import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fc } from '../../../../reference-impl/base/fast-check.fixture.ts';
import { correctRun } from './correct-run.fixture.ts';
import type { SendAttempt, Delivery } from '../history/ledger.ts';
import { EvidenceRounds, checkRound } from './rounds.ts';

/** Checks a run in rounds. Some messages are read one round before their send completes. */
function inRounds(attempts: readonly SendAttempt[], log: readonly Delivery[], size: number): string[] {
  const rounds = new EvidenceRounds();
  const roundOf = new Map(attempts.map(({ key }, i) => [key, Math.floor(i / size)]));
  const found: string[] = [];
  for (let n = 0; n * size < attempts.length; n++) {
    const read = log.filter((row, i) => Math.max(0, (roundOf.get(row.key) ?? 0) - (i % 2)) === n);
    const round = rounds.next(attempts.slice(n * size, (n + 1) * size), read);
    const violations = checkRound(round);
    found.push(...violations.map(({ check }) => check));
  }
  return found;
}

const runs = fc.record({ seed: fc.integer(), size: fc.integer({ min: 5, max: 50 }) });

/** A correct run with one attempt per message, as in a failover drill. */
function singles(seed: number) {
  const { attempts, log } = correctRun(seed, 150);
  const last = new Map(attempts.map((row) => [row.key, row]));
  const kept = attempts.filter((row) => last.get(row.key) === row && row.attemptNo === 1);
  const keys = new Set(kept.map(({ key }) => key));
  return { attempts: kept, log: log.filter(({ key }) => keys.has(key)) };
}

test('a correct run has no violations when it is checked in rounds', () => {
  fc.assert(
    fc.property(runs, ({ seed, size }) => {
      const { attempts, log } = singles(seed);
      assert.deepEqual(inRounds(attempts, log, size), []);
    }),
  );
});

test('a loss is reported in its own round, and a late duplicate in the round in which it is read', () => {
  fc.assert(
    fc.property(runs, ({ seed, size }) => {
      const { attempts, log } = singles(seed);
      const { key } = attempts.find(({ outcome }) => outcome === 'SEND_OK')!;
      const lacking = log.filter((row) => row.key !== key);
      assert.deepEqual(new Set(inRounds(attempts, lacking, size)), new Set(['no-acknowledged-loss']));

      const rounds = new EvidenceRounds();
      rounds.next(attempts, log);
      rounds.next([], []);
      const again = { ...log.find((row) => row.key === key)!, queueOffset: 100_000 };
      const late = rounds.next([], [again]);
      const violations = checkRound(late);
      assert.deepEqual(
        violations.map(({ check }) => check),
        ['exactly-once'],
      );
    }),
  );
});
