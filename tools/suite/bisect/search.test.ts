import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type ReleaseResult, findResultChanges, nextReleaseToRun, bisectSummary } from './search.ts';

const releases = ['5.0.0', '5.1.0', '5.1.1', '5.2.0', '5.3.0', '5.3.1', '5.3.2', '5.3.3', '5.3.4', '5.4.0', '5.5.0'];

/** Runs a search to completion. @param others the answers of the releases that do not pass */
function search(others: Readonly<Record<string, ReleaseResult>>, among: readonly string[] = releases) {
  const answers = new Map<string, ReleaseResult>();
  for (let next = nextReleaseToRun(among, answers); next !== null; next = nextReleaseToRun(among, answers)) {
    assert.ok(!answers.has(next), `${next} is run twice`);
    answers.set(next, others[next] ?? 'passes');
  }
  return {
    tested: [...answers.keys()],
    text: bisectSummary(among, answers),
    changes: findResultChanges(among, answers),
  };
}

const all = (answer: ReleaseResult, some: readonly string[] = releases) =>
  Object.fromEntries(some.map((release) => [release, answer]));

test('the first failing release is found by binary search', () => {
  const { tested, text } = search(all('fails', releases.slice(releases.indexOf('5.3.2'))));
  assert.deepEqual(tested.slice(0, 3), ['5.0.0', '5.5.0', '5.3.1']);
  assert.ok(tested.length <= 6, tested.join(' '));
  assert.equal(text, 'The scenario fails from 5.3.2 on.');
});

test('a range of failing releases between passing ones is found, even a single release', () => {
  assert.equal(
    search(all('fails', ['5.3.1', '5.3.2', '5.3.3'])).text,
    'The scenario fails from 5.3.1 on; passes again in 5.3.4.',
  );
  for (const [i, release] of releases.slice(1, -1).entries())
    assert.equal(
      search({ [release]: 'fails' }).text,
      `The scenario fails from ${release} on; passes again in ${releases[i + 2]}.`,
    );
});

test('a range of passing releases between failing ones is found', () => {
  const { text } = search({ ...all('fails'), '5.3.1': 'passes', '5.3.2': 'passes' });
  assert.equal(text, 'The scenario already fails in 5.0.0; passes again in 5.3.1; fails again from 5.3.3 on.');
});

test('all releases are run if all pass, but only both ends and the middle if all fail', () => {
  const good = search({});
  assert.deepEqual(good.tested.toSorted(), releases);
  assert.equal(good.text, 'The scenario passes from 5.0.0 to 5.5.0.');
  const bad = search(all('fails'));
  assert.deepEqual(bad.tested, ['5.0.0', '5.5.0', '5.3.1']);
  assert.equal(bad.text, 'The scenario fails from 5.0.0 to 5.5.0.');
});

test('a release without a result is replaced by its neighbour', () => {
  const { tested, text } = search({ '5.0.0': 'none', '5.1.0': 'none', '5.5.0': 'none', '5.4.0': 'fails' });
  assert.deepEqual(tested.slice(0, 5), ['5.0.0', '5.1.0', '5.1.1', '5.5.0', '5.4.0']);
  assert.equal(text, 'The scenario fails from 5.4.0 on. No result for 5.0.0, 5.1.0, 5.5.0.');
  const middle = search({ '5.3.1': 'none', ...all('fails', releases.slice(6)) });
  assert.equal(middle.text, 'The scenario fails from 5.3.2 on (perhaps from 5.3.1). No result for 5.3.1.');
  assert.deepEqual(middle.changes, [{ release: '5.3.2', to: 'fails', perhaps: ['5.3.1'] }]);
});

test('the summary handles a single release, and releases that all give no result', () => {
  assert.deepEqual(search({ '5.3.3': 'fails' }, ['5.3.3']).text, 'The scenario fails in 5.3.3.');
  const silent = search(all('none'));
  assert.equal(silent.tested.length, releases.length);
  assert.match(silent.text, /^It is not known in which releases the scenario fails\. No result for 5\.0\.0, /);
});
