import assert from 'node:assert/strict';
import { test } from 'node:test';
import { didYouMean, closestName, sortBySimilarity } from './nearest.ts';

const plans = ['controllers-one-to-three', 'master-slave-aligned', 'master-slave-slave-first', 'rolling-restart'];

test('a mistyped or partial name resolves to the intended one', () => {
  assert.equal(closestName('pear', ['nameservers/old', 'pair', 'production']), 'pair');
  assert.equal(closestName('master-slave', plans), 'master-slave-aligned');
  assert.equal(closestName('restart', plans), 'rolling-restart');
  assert.equal(
    closestName('Three-Controler', ['nameservers/three-controllers', 'pair']),
    'nameservers/three-controllers',
  );
  assert.equal(closestName('fast', ['compressed', 'documented', 'tuned']), null);
  assert.equal(didYouMean('documentd', ['compressed', 'documented']), ' Did you mean documented?');
  assert.equal(didYouMean('x', []), '');
});

test('sortBySimilarity puts the closest name first and keeps all names', () => {
  assert.deepEqual(sortBySimilarity('slave-first', plans), [
    'master-slave-slave-first',
    ...sortBySimilarity('slave-first', plans).slice(1),
  ]);
  assert.deepEqual(sortBySimilarity('slave-first', plans).sort(), plans);
  assert.deepEqual(sortBySimilarity('zzz', ['b', 'a']), ['b', 'a']);
});
