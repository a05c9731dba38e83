import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ScenarioResult, Verdict } from '../../report/types.ts';
import { isFlaky } from '../../report/verdict.ts';
import { confirmFailures } from './confirm.ts';
import { scenarioAt as result } from '../scenario.fixture.ts';

async function confirm(results: readonly ScenarioResult[], verdictOf: (result: ScenarioResult) => Verdict) {
  const played: string[] = [];
  const said: string[] = [];
  const play = async (scenarios: readonly ScenarioResult[]) => {
    played.push(...scenarios.map(({ uri, line }) => `${uri} ${line}`));
    return scenarios.map((scenario) => ({ ...scenario, verdict: verdictOf(scenario), failure: null }));
  };
  return { confirmed: await confirmFailures(results, { play, say: (line) => said.push(line) }), played, said };
}

test('only failures are rerun: a repeated failure stays a failure, and one that passes is flaky', async () => {
  const results = [result('a', 1, 'fail'), result('a', 2, 'fail'), result('a', 3, 'deviates'), result('b', 1, 'pass')];
  const { confirmed, played, said } = await confirm(results, ({ line }) => (line === 1 ? 'fail' : 'pass'));
  assert.deepEqual(played, ['a 1', 'a 2']);
  assert.deepEqual(said, []);
  assert.deepEqual(
    confirmed.map(({ verdict, runs }) => [verdict, runs?.map((run) => run.verdict)]),
    [
      ['fail', ['fail', 'fail']],
      ['inconclusive', ['fail', 'pass']],
      ['deviates', undefined],
      ['pass', undefined],
    ],
  );
  assert.deepEqual(confirmed.map(isFlaky), [false, true, false, false]);
  assert.match(confirmed[1]!.failure!, /no master/);
});

test('an inconclusive scenario gets the verdict of its rerun', async () => {
  for (const verdict of ['pass', 'fail', 'inconclusive'] as const) {
    const { confirmed } = await confirm([result('a', 1, 'inconclusive')], () => verdict);
    assert.deepEqual([confirmed[0]!.verdict, confirmed[0]!.runs?.length], [verdict, 2]);
  }
});

const many = (count: number) =>
  Array.from({ length: count }, (_, i) => result(i < count - 2 ? 'a' : `other ${i}`, i, 'fail'));

test('if the first three failures, from different features, all repeat, the others are not rerun', async () => {
  const { confirmed, played, said } = await confirm(many(10), () => 'fail');
  assert.deepEqual(played, ['a 0', 'other 8 8', 'other 9 9']);
  assert.deepEqual(said, ['7 failures not run again: the first 3 failed again.']);
  assert.ok(confirmed.every(({ verdict }) => verdict === 'fail'));
});

test('at most twenty failures are rerun', async () => {
  const { played, said } = await confirm(many(30), () => 'pass');
  assert.equal(played.length, 20);
  assert.deepEqual(said, ['10 failures not run again: the limit is 20.']);
});

test('a wrong value stays a failure although the rerun passes, and a late one does not', async () => {
  const wrong = { kind: 'assertion', message: 'the log begins at another file' } as const;
  const results = [
    { ...result('a', 1, 'fail'), failureDetails: wrong },
    { ...result('a', 2, 'fail'), failureDetails: { ...wrong, isLate: true as const } },
  ];
  const { confirmed } = await confirm(results, () => 'pass');
  assert.deepEqual(
    confirmed.map(({ verdict }) => verdict),
    ['fail', 'inconclusive'],
  );
});
