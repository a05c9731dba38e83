import assert from 'node:assert/strict';
import { test } from 'node:test';
import { BuildChanges } from './changes.ts';
import { inventoryOf, traceOf } from './inventory.fixture.ts';

const before = { 'p.A': 1, 'p.B': 1, 'p.A.run()V': 1, 'p.A.stop()V': 1, 'p.B.<clinit>()V': 1, netty: 1 };
const changesOf = (after: Record<string, number>) => new BuildChanges(inventoryOf(after), inventoryOf(before));
const without = (name: string) => Object.fromEntries(Object.entries(before).filter(([other]) => other !== name));
/** It has loaded only A, and executed only `run`. */
const run = { trace: traceOf([1, 0, 1, 0, 0]) };

for (const [change, after, canAffect] of [
  ['a method that it executed', { ...before, 'p.A.run()V': 2 }, true],
  ['another method', { ...before, 'p.A.stop()V': 2 }, false],
  ['the removal of a method that it executed', without('p.A.run()V'), true],
  ['a new private method', { 'p.A.help()V': 1, ...before }, false],
  ['the declarations of a class that it loaded', { ...before, 'p.A': 2 }, true],
  ['the declarations of another class', { ...before, 'p.B': 2 }, false],
  ['any initializer', { ...before, 'p.B.<clinit>()V': 2 }, true],
  ['a new initializer', { ...before, 'p.A.<clinit>()V': 1 }, true],
  ['the removal of an initializer', without('p.B.<clinit>()V'), true],
  ['a new class', { ...before, 'p.C': 1 }, true],
  ['a new anonymous class', { ...before, 'p.A$1': 1, 'p.A$1.<clinit>()V': 1 }, false],
  ['a library', { ...before, netty: 2 }, true],
  ['a new library', { ...before, guava: 1 }, true],
  ['the removal of a library', without('netty'), true],
] as const)
  test(`a run ${canAffect ? 'can' : 'cannot'} be affected by ${change}`, () => {
    assert.equal(changesOf(after).canAffect(run), canAffect);
    assert.ok(!changesOf(after).isEmpty);
  });

test('a run without a trace can be affected by any change, and any run by what differs besides the jars', () => {
  assert.ok(changesOf({ ...before, 'p.A.stop()V': 2 }).canAffect({}));
  assert.ok(changesOf(before).isEmpty);
  assert.ok(new BuildChanges(inventoryOf(before), inventoryOf(before), ['the release']).canAffect(run));
});

test('runs that execute a changed method more often than others come first, and the rest keep their order', () => {
  const runs = [1, 0, 2, 1, 3].map((count, i) => ({ i, trace: traceOf([1, 1, count]) }));
  const ranked = changesOf({ ...before, 'p.A.run()V': 2 }).ranked(runs);
  assert.deepEqual(
    ranked.map(({ i }) => i),
    [4, 2, 0, 3, 1],
  );
});

test("the build's runs tell which changed methods were executed, the rarest first", () => {
  const changes = changesOf({ 'p.A.run()V': 2, 'p.A.lambda$stop$1()V': 1, 'p.A.<init>(I)V': 1 });
  const runs = [{ trace: traceOf([9, 1, 0]) }, { trace: traceOf([9, 0, 0]) }];
  assert.deepEqual(changes.executedIn(runs[0]!, runs), ['p.A.stop, a lambda', 'p.A.run']);
  assert.deepEqual(changes.unexecutedIn(runs), ['p.A, a constructor']);
});
