import assert from 'node:assert/strict';
import { copyFileSync, existsSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { SetupError } from '../../base/errors.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import { failedStepWith } from '../report/fixture/failed.ts';
import { CellCache, copyEvidence, type CellResult } from './cache.ts';
import { sourceContents, hashOfFeature, hashOfSources, hashOfSuite, hashOfTarget } from './content-hash.ts';
import { pair, plan, scenarioResult } from './fixture/sample.ts';
import { type LineUp, buildLineUps, findReferenceLineUp, referenceLineUp } from './line-up.ts';
import { matrixGridSections } from './grid.ts';
import { runMatrix } from './run-matrix.ts';
import { planCellsToRun, cellsFittingTimeLeft, uncoveredFacets } from './starting-point.ts';
import { planLineUpCells, type PlannedEntry } from './work.ts';

const keys = (lineUp: LineUp) => new Map(plan(lineUp).work.map(({ key, cell }) => [cell.requirement, key]));

const lineUps = (olds: string[], news: string[], clients: string[] = []) =>
  buildLineUps({ olds, news, mixed: true, clients });

test('every old target is paired with every new one, and each pair is also mixed with the reference', () => {
  const names = lineUps(['apache:4.9.7', 'reference:old'], ['apache:5.3.3', 'reference:new']).map(({ name }) => name);
  assert.equal(names.length, 1 + 3 + 2 * 3);
  assert.equal(new Set(names).size, names.length);
  const [reference, half, otherHalf] = lineUps(['apache:4.9.7'], ['apache:5.3.3']).slice(1);
  assert.deepEqual([reference!.target, reference!.roles], ['apache:5.3.3,apache:4.9.7', {}]);
  assert.deepEqual([half!.target, half!.roles], [reference!.target, { broker: 'reference' }]);
  assert.deepEqual([otherHalf!.target, otherHalf!.roles], ['reference', { broker: reference!.target }]);
  assert.deepEqual(lineUps(['reference:old'], ['reference:new']), [referenceLineUp]);
  assert.throws(() => lineUps(['apache:5.1.0'], ['apache:5.5.0']), /identify brokers by address/);
  assert.throws(() => lineUps(['apache:5.3.3'], ['apache:5.3.3']), /two different releases/);
  assert.throws(() => lineUps(['apache:4.9.7'], ['apache:4.9.6']), SetupError);
});

test('each stock client adds a line-up for the reference and for every pair, and is compared with its own reference', () => {
  const all = lineUps(['apache:4.9.7'], ['apache:5.3.3'], ['go', 'java:5.3.3']);
  const added = all.filter(({ client }) => client !== null);
  assert.deepEqual(
    added.map(({ name, target, client }) => [name, target, client]),
    [
      ['reference, client go', 'reference', 'go'],
      ['apache:4.9.7 + apache:5.3.3, client go', 'apache:5.3.3,apache:4.9.7', 'go'],
      ['reference, client java:5.3.3', 'reference', 'java:5.3.3'],
      ['apache:4.9.7 + apache:5.3.3, client java:5.3.3', 'apache:5.3.3,apache:4.9.7', 'java:5.3.3'],
    ],
  );
  assert.deepEqual(
    all.map((lineUp) => findReferenceLineUp(all, lineUp)?.name),
    [...Array(4).fill('reference'), ...Array(2).fill(added[0]!.name), ...Array(2).fill(added[2]!.name)],
  );
  const [alone, withGo, withJava] = [referenceLineUp, added[0]!, added[2]!].map((lineUp) => plan(lineUp));
  assert.equal(new Set([alone, withGo, withJava].flatMap((planned) => planned!.work.map(({ key }) => key))).size, 36);
  assert.ok(withGo!.work[0]!.seconds > alone!.work[0]!.seconds);
  const { facets } = withGo!.work.find(({ cell }) => cell.requirement === 'CTL-CMP-07')!;
  assert.ok(facets.includes('go as client') && facets.includes('reference:new with go as client'), facets.join('; '));
});

test('two cells have the same key only if the same targets run in them', () => {
  const first = keys(pair('apache:4.9.7', 'apache:5.3.3'));
  const second = keys(pair('apache:4.9.7', 'apache:5.5.0'));
  const same = [...first]
    .filter(([requirement, key]) => second.get(requirement) === key)
    .map(([requirement]) => requirement);
  // This cell has only an old broker and an old NameServer.
  assert.deepEqual(same, ['CTL-CMP-01']);
  assert.equal(new Set([...first.values(), ...second.values()]).size, 23);
});

test('each pair gets the walks that its releases allow, but not again for each client or mixture', () => {
  const options = { profile: null, seed: 1, suiteHash: 'j', secondsOf: () => 1 };
  const all = lineUps(['apache:4.9.7', 'apache:5.3.3'], ['apache:5.5.1'], ['go']);
  const walks = all.map((lineUp) => planLineUpCells(lineUp, options).walks);
  assert.deepEqual(
    walks.map(({ length }) => length),
    [7, 7, 8, 0, 0, 0, 0, 0],
  );
  assert.equal(new Set(walks.flat().map(({ key }) => key)).size, 22);
});

test('a key changes with the seed, the profile, and the suite', () => {
  const key = (...args: Parameters<typeof plan>) => plan(...args).work[0]!.key;
  const usual = key(referenceLineUp);
  assert.equal(key(referenceLineUp), usual);
  assert.notEqual(key(referenceLineUp, 'another suite'), usual);
  assert.notEqual(key(referenceLineUp, 'j', 2), usual);
  const tuned = planLineUpCells(referenceLineUp, {
    profile: 'tuned',
    seed: 1,
    suiteHash: 'j',
    secondsOf: () => 1,
  });
  assert.notEqual(tuned.cells[0]!.key, usual);
  assert.equal(hashOfSuite(), hashOfSuite());
});

test("the hash of a user's feature changes with its text", async () => {
  await using folder = await temporaryFolder();
  const file = path.join(folder.path, 'own [1].feature');
  writeFileSync(file, 'Feature: one\n');
  const before = hashOfFeature(path.relative(projectRoot, file));
  assert.equal(hashOfFeature(path.relative(projectRoot, file)), before);
  writeFileSync(file, 'Feature: another\n');
  assert.notEqual(hashOfFeature(path.relative(projectRoot, file)), before);
});

test('the hash of a target changes with its files', async () => {
  assert.notEqual(hashOfTarget('reference:new'), hashOfTarget('reference:old'));
  assert.notEqual(hashOfTarget('apache:5.3.3'), hashOfTarget('apache:5.5.0'));
  await using folder = await temporaryFolder();
  const file = path.join(folder.path, 'target.yaml');
  writeFileSync(file, 'name: one\n');
  const jar = path.join(folder.path, 'lib', 'broker.jar');
  mkdirSync(path.dirname(jar));
  writeFileSync(jar, 'sound');
  const before = [hashOfTarget(file), hashOfTarget(`dist:${folder.path}`)];
  writeFileSync(file, 'name: two\n');
  // A rebuilt jar can have the same size.
  writeFileSync(jar, 'wrong');
  const after = [hashOfTarget(file), hashOfTarget(`dist:${folder.path}`)];
  assert.equal(new Set([...before, ...after]).size, 4);
  // In another folder, `{here}` refers to a different program.
  const elsewhere = path.join(folder.path, 'elsewhere', 'target.yaml');
  mkdirSync(path.dirname(elsewhere));
  copyFileSync(file, elsewhere);
  assert.notEqual(hashOfTarget(elsewhere), hashOfTarget(file));
});

test('the cache returns a passed cell with its evidence, and does not store failures', async () => {
  await using folder = await temporaryFolder();
  const run = path.join(folder.path, 'run');
  const cache = new CellCache(path.join(folder.path, 'cache'));
  const passed = scenarioResult('CTL-CMP-01', 'pass', []);
  const failed = scenarioResult('CTL-CMP-02', 'fail', []);
  for (const { evidence } of [passed, failed]) {
    mkdirSync(path.join(run, evidence!), { recursive: true });
    writeFileSync(path.join(run, evidence!, 'timeline.ndjson'), '{}\n');
  }
  cache.keep('a', { result: passed, folder: run });
  cache.keep('b', { result: failed, folder: run });
  assert.equal(cache.find('b'), null);
  const keepsFailures = new CellCache(path.join(folder.path, 'other'), ['fail']);
  keepsFailures.keep('b', { result: failed, folder: run });
  assert.deepEqual(keepsFailures.find('b')!.result, failed);
  const found = cache.find('a')!;
  assert.deepEqual(found.result, passed);
  const next = path.join(folder.path, 'next');
  copyEvidence(found, next);
  assert.equal(readFileSync(path.join(next, passed.evidence!, 'timeline.ndjson'), 'utf8'), '{}\n');
  // Storing a key again replaces the entry.
  cache.keep('a', { result: { ...passed, durationMs: 5 }, folder: run });
  assert.equal(cache.find('a')!.result.durationMs, 5);
  // An empty file, as a power loss can leave.
  mkdirSync(path.join(folder.path, 'cache', 'c'));
  writeFileSync(path.join(folder.path, 'cache', 'c', 'result.json'), '');
  assert.equal(cache.find('c'), null);
  // A dangling symlink simulates an entry that another run evicts between the listing and the `stat`.
  symlinkSync('nowhere', path.join(folder.path, 'cache', 'gone'));
  cache.prune();
  assert.ok(existsSync(path.join(folder.path, 'cache', 'a')));
});

const planned = () => lineUps(['apache:4.9.7'], ['apache:5.3.3', 'apache:5.5.0']).map((lineUp) => plan(lineUp));
const nothing = () => null;

test('shards together run every cell once, regardless of what each has cached', () => {
  const all = planned();
  const keysOf = (index: number, find: (key: string) => CellResult | null = nothing) => {
    const { todo, progress } = planCellsToRun(all, find, { shard: { index, of: 3 }, budget: null });
    for (const key of todo) assert.ok(!progress.has(key));
    return todo;
  };
  const parts = [1, 2, 3].map((index) => keysOf(index));
  const every = new Set(all.flatMap(({ work }) => work.map(({ key }) => key)));
  assert.ok(every.size < 12 * all.length, 'line-ups share cells');
  assert.deepEqual(new Set(parts.flatMap((part) => [...part])), every);
  assert.equal(
    parts.reduce((sum, { size }) => sum + size, 0),
    every.size,
  );
  const [known] = parts[0]!;
  const found = (key: string) =>
    key === known ? { result: scenarioResult('CTL-CMP-01', 'pass', []), folder: '.' } : null;
  assert.deepEqual(keysOf(2, found), parts[1]);
  assert.deepEqual(keysOf(1, found), new Set([...parts[0]!].filter((key) => key !== known)));
  // Keys depend on the machine's JDK, but the split into shards must not.
  const rekeyed = (cell: PlannedEntry) => ({ ...cell, key: `${Number.parseInt(cell.key, 16) % 7}-${cell.key}` });
  const elsewhere = all.map((lineUp) => Object.assign({}, lineUp, { work: lineUp.work.map(rekeyed) }));
  const there = planCellsToRun(elsewhere, nothing, { shard: { index: 1, of: 3 }, budget: null }).todo;
  assert.deepEqual(new Set([...there].map((key) => key.slice(2))), parts[0]);
});

test('on a slow machine, the remaining budget is spread over several line-ups', () => {
  const all = planned();
  const { todo } = planCellsToRun(all, nothing, { shard: null, budget: 20 });
  const result = { result: scenarioResult('CTL-CMP-01', 'pass', []), folder: '.' };
  const first = all[0]!.work.filter(({ key }) => todo.has(key));
  const progress = new Map(first.map(({ key }) => [key, { source: 'played' as const, tested: result }]));
  const fitting = cellsFittingTimeLeft(all, progress, { todo, seconds: 3 });
  assert.equal(fitting.size, 3);
  for (const key of fitting) assert.ok(todo.has(key) && !progress.has(key));
  assert.equal(cellsFittingTimeLeft(all, progress, { todo, seconds: -1 }).size, 0);
  const named = all.filter(({ work }) => work.some(({ key }) => fitting.has(key)));
  assert.ok(named.length > 1, 'they are not all of one line-up');
});

test('a budget leaves out cells, cached cells cost nothing, and uncovered facets are reported', () => {
  const all = planned();
  const short = planCellsToRun(all, nothing, { shard: null, budget: 5 });
  assert.equal(short.todo.size, 5);
  const left = [...short.progress.values()].filter(({ source }) => source === 'left out');
  assert.equal(left.length + short.todo.size, new Set(all.flatMap(({ work }) => work.map(({ key }) => key))).size);
  const found = () => ({ result: scenarioResult('CTL-CMP-01', 'pass', []), folder: '.' });
  const cached = planCellsToRun(all, found, { shard: null, budget: 1 });
  assert.equal(cached.todo.size, 0);
  assert.deepEqual(uncoveredFacets(cached.progress, all), []);
  const missing = uncoveredFacets(short.progress, all);
  for (const facet of ['CTL-CMP-06', 'apache:5.5.0 as controller', 'reference'])
    assert.ok(missing.includes(facet), facet);
});

test('a source pattern that matches no file is an error', () => {
  assert.throws(() => sourceContents(['tools/cli/gone.ts']), /tools\/cli\/gone.ts matches no file/);
});

test('a budget that is too short for the named releases gives none to the reference', () => {
  const all = planned();
  const named = new Set(all.slice(1, 3).flatMap(({ work }) => work.map(({ key }) => key)));
  assert.ok(named.isSupersetOf(planCellsToRun(all, nothing, { shard: null, budget: 20 }).todo));
  assert.ok(named.isSubsetOf(planCellsToRun(all, nothing, { shard: null, budget: 30 }).todo));
});

test('two releases with controller mode meet in every pair of roles, and their cells have keys of their own', () => {
  const [rolling, ...others] = lineUps(['apache:5.3.3'], ['apache:5.5.1']);
  assert.deepEqual([rolling!.target, rolling!.guest, others], ['apache:5.5.1', 'apache:5.3.3', []]);
  const { work } = plan(rolling!);
  assert.equal(new Set(work.map(({ key }) => key)).size, 12);
  const facets = new Set(work.flatMap((item) => item.facets));
  for (const role of ['broker', 'controller', 'namesrv'])
    for (const both of ['apache:5.3.3 with apache:5.5.1', 'apache:5.5.1 with apache:5.3.3'])
      assert.ok(facets.has(`${both} as ${role}`), `${both} as ${role}`);
});

test('the named releases take their turn first, and both kinds of pairs share one grid', async () => {
  await using folder = await temporaryFolder();
  const turns: string[] = [];
  const all = lineUps(['apache:4.9.7', 'apache:5.3.3'], ['apache:5.5.1']);
  const matrix = await runMatrix({
    run: 'r',
    folder: folder.path,
    planned: all.map((lineUp) => plan(lineUp)),
    startedMs: 0,
    seed: 1,
    suiteHash: 'j',
    sourcesHash: 's',
    shard: null,
    budget: null,
    cache: new CellCache(path.join(folder.path, 'cache')),
    readsCache: false,
    interrupted: AbortSignal.abort(),
    runLineUp: () => assert.fail('the run was interrupted'),
    say: (line) => turns.push(line),
    warn: (line) => assert.fail(line),
  });
  assert.match(turns.shift()!, /^In all: \d+ combinations to run, about \d+ min/);
  assert.deepEqual(
    turns.map((line) => line.includes('reference')),
    [false, false, true, true, true],
  );
  const rows = matrixGridSections(matrix.lineUps.slice(1, 3)).flatMap((section) => section.rows);
  assert.deepEqual(
    rows.map(({ cells }) => cells.findIndex(Boolean)),
    [...Array(12).fill(0), ...Array(12).fill(1)],
  );
});

test('the grid of a line-up is printed before the next line-up starts', async () => {
  await using folder = await temporaryFolder();
  const printed: string[] = [];
  const gridsAtStart: number[] = [];
  await runMatrix({
    run: 'r',
    folder: folder.path,
    planned: lineUps(['apache:4.9.7'], ['apache:5.5.1'])
      .slice(0, 2)
      .map((lineUp) => plan(lineUp)),
    startedMs: 0,
    seed: 1,
    suiteHash: 'j',
    sourcesHash: 's',
    shard: null,
    budget: null,
    cache: new CellCache(path.join(folder.path, 'cache')),
    readsCache: false,
    interrupted: new AbortController().signal,
    async runLineUp() {
      gridsAtStart.push(printed.filter((text) => text.includes('documented')).length);
      return [];
    },
    say: (text) => printed.push(text),
    warn: () => undefined,
  });
  assert.deepEqual(gridsAtStart, [0, 1]);
});

test('a cell in which a target file takes part is run every time, and the others once', async () => {
  await using folder = await temporaryFolder();
  const planned = [plan(pair('reference:old', path.join(projectRoot, 'configs/targets/wrapped-reference.yaml')))];
  const passed = ({ cell }: PlannedEntry) => ({
    ...scenarioResult(cell.requirement, 'pass', []),
    evidence: null,
    steps: [{ ...failedStepWith([]), status: 'PASSED' as const }],
  });
  const options = {
    run: 'r',
    folder: folder.path,
    planned,
    startedMs: 0,
    seed: 1,
    suiteHash: 'j',
    sourcesHash: hashOfSources(),
    shard: null,
    budget: null,
    cache: new CellCache(path.join(folder.path, 'cache')),
    readsCache: true,
    interrupted: new AbortController().signal,
    runLineUp: () => Promise.resolve(planned[0]!.work.map(passed)),
    say: () => undefined,
    warn: (line: string) => assert.fail(line),
  };
  await runMatrix(options);
  const { cells } = (await runMatrix(options)).lineUps[0]!;
  // Only this cell has no new server.
  assert.deepEqual(
    cells.filter(({ source }) => source === 'cache').map(({ requirement }) => requirement),
    ['CTL-CMP-01'],
  );
});
