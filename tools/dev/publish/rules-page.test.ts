import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { rules } from '../../operate/doctor/rules/index.ts';
import { rulesPage, rulesPageFile } from './rules-page.ts';

const page = rulesPage();

test('docs/reference/doctor-rules.md is up to date', () => {
  assert.ok(readFileSync(rulesPageFile, 'utf8') === page, 'regenerate it: node tools/dev/publish/write-rules-page.ts');
});

test('every rule has its id as a heading, and no scenario has a line number', () => {
  assert.deepEqual(
    Array.from(page.matchAll(/^## (.+)$/gm), ([, id]) => id),
    rules.map(({ id }) => id),
  );
  assert.doesNotMatch(page, /\.feature:\d/);
});

test('every case has a row, or a link to its known issue', () => {
  const sections = page.split('\n## ').slice(1);
  for (const [i, { id, cases }] of rules.entries())
    for (const name of Object.keys(cases))
      assert.ok(sections[i]!.includes(`\n| ${name} |`) || sections[i]!.includes(`[${name}](`), `${id}/${name}`);
});
