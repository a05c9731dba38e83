// Checks the generated parts of the README and the manual. It loads every step definition, and so needs a process of its own.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { projectRoot } from '../../base/paths/project-root.ts';
import { currentHashes } from '../../suite/conformance/selection/current-hashes.ts';
import { generatedPages } from './pages.ts';
import { provenPhrases } from './phrases.fixture.ts';

const hashes = await currentHashes();

test('the generated pages are up to date', () => {
  for (const [file, text] of generatedPages(hashes))
    assert.equal(readFileSync(file, 'utf8'), text, 'run node tools/dev/publish/write-pages.ts');
});

const read = (page: string) => readFileSync(path.join(projectRoot, page), 'utf8');

/** Removes generated text, tables, code, link targets and releases. */
const proseOf = (text: string) =>
  text
    .replaceAll(/<!-- generated[^]*?<!-- end -->|^\|.*|```[^]*?```|`[^`]*`|\]\([^)]*\)|\[|\d+\.\d+\.\d+/gm, '')
    .replaceAll(/\s+/g, ' ');

for (const [language, suffix] of [
  ['en', '.md'],
  ['zh', '.zh-CN.md'],
] as const)
  test(`every number in the prose of analysis${suffix}, and in the findings of README${suffix}, is that of the records`, () => {
    const phrases = provenPhrases(hashes).map((one) => new RegExp(`(?<!\\d)${one[language]}`, 'g'));
    const analysis = proseOf(read(`docs/analysis${suffix}`));
    assert.deepEqual(
      phrases.filter((phrase) => analysis.search(phrase) < 0),
      [],
    );
    const prose =
      analysis + proseOf(/\n## (?:What it has found|发现的问题)[^]*?\n## /.exec(read(`README${suffix}`))![0]);
    const unproven = phrases.reduce((rest, phrase) => rest.replaceAll(phrase, ''), prose);
    assert.deepEqual(unproven.match(/\d.{0,30}/g), null);
  });
