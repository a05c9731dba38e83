import assert from 'node:assert/strict';
import { test } from 'node:test';
import { locationKey } from '../../lab/settings/endings.ts';
import { builtInScenarios, type DefinedScenario, scenariosWithId } from '../report/scenarios/scenario-ids.ts';
import { planEndings } from './ending-plan.ts';

function endingsById(scenarios: readonly DefinedScenario[], seed = 1): Map<string, string> {
  const plan = planEndings(scenarios, seed, new Set());
  const assigned = scenarios.filter((one) => locationKey(one) in plan);
  return new Map(assigned.map((one) => [one.id!, plan[locationKey(one)]!.ending]));
}

const all = builtInScenarios();

test('endings depend on ids and the seed, not on lines, titles or order', () => {
  const edited = all.map((one) => ({ ...one, line: one.line + 3, name: `${one.name}!` })).reverse();
  assert.deepEqual(endingsById(edited), endingsById(all));
  assert.notDeepEqual(endingsById(all, 2), endingsById(all));
  assert.equal(new Set(endingsById(all).values()).size, 3);
});

test('a scenario that runs alone has an ending, the same as in a whole run', () => {
  const whole = endingsById(all);
  assert.ok(whole.size < all.length / 2);
  for (const one of all) {
    const alone = endingsById([one]).get(one.id!);
    assert.equal(alone, whole.get(one.id!) ?? alone ?? 'some ending', one.id);
  }
});

test('an @ending tag applies with every seed, and a misspelled ending is rejected', () => {
  for (const seed of [1, 2, 3]) assert.equal(endingsById(all, seed).get('master-replaced/killed'), 'killed');
  const misspelled = { ...scenariosWithId('five-failovers')[0]!, tags: ['@ending:kiled'] };
  assert.throws(() => endingsById([misspelled]), /epochs\.feature:\d+: there is no ending "kiled"/);
});
