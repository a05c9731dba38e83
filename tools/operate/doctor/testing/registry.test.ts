import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readRuleReferences } from '../../../cli/doctor/references.ts';
import { justificationOf, justificationText } from '../references.ts';
import { renderRules } from '../output/rules-table.ts';
import { rules } from '../rules/index.ts';

const references = readRuleReferences();

test('rule ids and names are unique', () => {
  assert.equal(new Set(rules.map(({ id }) => id)).size, rules.length);
  assert.equal(new Set(rules.map(({ name }) => name)).size, rules.length);
});

for (const { id, cases } of rules) {
  test(`${id}: its requirements and scenarios exist`, () => {
    for (const [name, about] of Object.entries(cases)) {
      const { requirement, link, reason, proof } = about;
      assert.ok(requirement ?? link ?? reason, `${name}: nothing tells why it is a mistake`);
      assert.doesNotThrow(() => justificationText(justificationOf(about, references)));
      if (typeof proof !== 'string') assert.match(references.scenario(proof), /^features\/.+\.feature:\d+$/);
    }
  });
}

test('an unknown requirement or scenario id throws', () => {
  assert.throws(() => references.requirement('CTL-CFG-99'), /CTL-CFG-99/);
  assert.throws(() => references.scenario({ scenario: 'nobody-wrote-it' }), /nobody-wrote-it/);
});

test('--rules prints every case of every rule', () => {
  const text = renderRules(references);
  for (const { id, cases } of rules)
    for (const { finds } of Object.values(cases)) assert.ok(text.includes(`### ${id}: `) && text.includes(finds));
});

test('no rule denies that the lab can start a proxy, fill a disk or cut the power', () => {
  assert.doesNotMatch(renderRules(references), /does not start a proxy|no scenario fills a disk|cannot be simulated/);
});
