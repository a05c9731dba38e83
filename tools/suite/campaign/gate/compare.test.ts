import assert from 'node:assert/strict';
import { test } from 'node:test';
import { testVariants } from '../../../../reference-impl/base/full-run.fixture.ts';
import { type Random, seededRandom } from '../../../../reference-impl/base/random.ts';
import { compareBuilds, type ObservedBuild } from './compare.ts';
import { rankSumPValue } from './rank-test.ts';
import { RunCache } from './run-cache.ts';

type Behavior = (cell: number, random: Random) => Record<string, number>;

const cells = Array.from({ length: 60 }, (_, i) => String(i));
const outage = 'seconds without writes';
/** A known race loses messages in up to half of a cell's runs. */
const stock: Behavior = (cell, random) => ({
  [outage]: 3 + random.int(4),
  lost: random.next() < (cell % 6) / 10 ? 1 + random.int(20) : 0,
});

async function buildOf(behavior: Behavior, seed: number): Promise<ObservedBuild> {
  const cache = new RunCache();
  const random = seededRandom(seed);
  const observe: ObservedBuild['observe'] = async (names, attempts) => {
    for (const name of names)
      for (const attempt of attempts)
        if (!cache.get(name, attempt))
          cache.set(name, attempt, { symptoms: behavior(Number(name), random), resembles: ['known'] });
  };
  await observe(cells, [0]);
  return { observe, observed: (name, attempt) => cache.get(name, attempt) };
}

/** In how many of 30 comparisons a change raises an alarm. */
async function alarmsFor(change: Behavior): Promise<number> {
  let alarms = 0;
  for (let seed = 1; seed <= 30; seed++) {
    const build = await buildOf((cell, random) => ({ ...stock(cell, random), ...change(cell, random) }), seed);
    const { worse } = await compareBuilds(cells, { build, baseline: await buildOf(stock, 1_000 + seed) }, 0.01);
    alarms += Math.sign(worse.length);
  }
  return alarms;
}

test("the rank test gives the exact values of Mann and Whitney's test, Fisher's test and the sign test", () => {
  const pair = (build: number) => ({ build: [build], baseline: [1] });
  for (const [cases, chance] of [
    [[{ build: [3, 5, 7, 8], baseline: [1, 2, 4, 6] }], 7 / 70],
    [[{ build: [1, 1, 1, 0], baseline: [1, 0, 0, 0] }], 17 / 70],
    [[2, 2, 2, 2, 0, 1].map(pair), 6 / 32],
  ] as const)
    assert.ok(Math.abs(rankSumPValue(cases) - chance) < 1e-12);
});

const harmless: Record<string, Behavior> = {
  'a slightly slower': (_, random) => ({ [outage]: 5 + random.int(4) }),
  'an equal': () => ({}),
  'a better': () => ({ lost: 0 }),
};
for (const [build, behavior] of testVariants(Object.entries(harmless)))
  test(`${build} build raises no alarm`, async () => assert.equal(await alarmsFor(behavior), 0));

test('a loss or an outage that grows in one cell is found, although it resembles a known issue', async () => {
  assert.equal(await alarmsFor((cell) => ({ ...(cell === 5 && { lost: 50 }) })), 30);
  assert.equal(await alarmsFor((cell) => ({ ...(cell === 5 && { [outage]: 30 }) })), 30);
});

test('a symptom that is rare in each cell is found in their pooled counts', async () => {
  assert.ok((await alarmsFor((_, random) => ({ diverged: Number(random.next() < 0.15) }))) >= 24);
});

test('a symptom in every second run of one cell is found once the first run has shown it', async () => {
  const shown = new Set<Random>();
  const isShown = (random: Random) => (shown.has(random) ? random.next() < 0.5 : shown.add(random).size > 0);
  assert.ok((await alarmsFor((cell, random) => ({ diverged: Number(cell === 0 && isShown(random)) }))) >= 27);
});

/** Compares one case, whose losses are a function of the attempt. */
function compareLosses(ofBuild: (attempt: number) => number, other: typeof ofBuild) {
  const [build, baseline] = [ofBuild, other].map(
    (lost): ObservedBuild => ({
      observe: () => Promise.resolve(),
      observed: (_, attempt) => ({ symptoms: { lost: lost(attempt) }, resembles: [] }),
    }),
  );
  return compareBuilds(['case'], { build: build!, baseline: baseline! }, 0.002);
}

test('one large accident of the baseline does not clear a build that always loses messages', async () => {
  for (const accident of [-1, 0, 1, 2, 7]) {
    const { worse } = await compareLosses(
      () => 20,
      (attempt) => (attempt === accident ? 200 : 0),
    );
    assert.equal(worse.length, 1, `in attempt ${accident}`);
  }
});

test('a loss in every fifth run that the baseline never has is no pass', async () => {
  const { worse, undecided } = await compareLosses(
    (attempt) => (attempt % 5 === 0 ? 200 : 0),
    () => 0,
  );
  assert.equal(worse.length + undecided.length, 1);
});
