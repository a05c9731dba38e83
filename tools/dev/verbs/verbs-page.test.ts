import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { parsePlan } from '../../lab/upgrade/plan-file.ts';
import { verbs } from '../../lab/upgrade/verbs/verbs.ts';
import { verbsPage, verbsPageFile } from './verbs-page.ts';

test('the page of the verbs is current', () => {
  assert.equal(readFileSync(verbsPageFile, 'utf8'), verbsPage(), 'Run node tools/dev/verbs/write.ts.');
});

test('the example of each verb is a step with that verb', () => {
  for (const [name, { example }] of Object.entries(verbs))
    assert.equal(parsePlan('x', `steps:\n  - ${example}`).stages[0]!.steps[0]!.do.verb, name);
});
