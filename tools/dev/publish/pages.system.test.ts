// Checks the generated parts of the README and the manual. It loads every step definition, and so needs a process of
// its own.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { projectRoot } from '../../base/paths/project-root.ts';
import { hasOutdatedPatches } from '../../model/known-issues/builds.ts';
import { recordedFailovers } from '../../model/known-issues/failovers.ts';
import { allRecordedRuns } from '../../model/known-issues/recorded-results.ts';
import { recordedSimulations } from '../../model/known-issues/simulations.ts';
import { currentScenarioHashes } from '../../suite/conformance/selection/current-hashes.ts';
import { schemaFile } from '../../suite/report/json-schema.ts';
import { recordingsFolder } from '../outputs/recording.ts';
import { editorStepsPath } from '../schemas/editor-steps.ts';
import { yamlInputKinds, schemaPath } from '../schemas/input-schemas.ts';
import { generatedPages } from './pages.ts';
import { verbsPageFile } from '../verbs/verbs-page.ts';

const pages = generatedPages(await currentScenarioHashes());

test('the generated pages are up to date', () => {
  for (const [file, text] of pages)
    assert.equal(readFileSync(file, 'utf8'), text, 'run node tools/dev/publish/write-pages.ts');
});

const read = (page: string) => readFileSync(path.join(projectRoot, page), 'utf8');

/** Removes generated text, tables, code, link targets and releases. */
const proseOf = (text: string) =>
  text
    .replaceAll(/<!-- generated[^]*?<!-- end -->|^\|.*|```[^]*?```|`[^`]*`|\]\([^)]*\)|\[|\d+\.\d+\.\d+/gm, '')
    .replaceAll(/\s+/g, ' ');

for (const suffix of ['.md', '.zh-CN.md'])
  test(`the prose of analysis${suffix} and the findings of README${suffix} leave all figures to the measurements`, () => {
    const [findings] = /\n## (?:What it has found|发现的问题)[^]*?\n## /.exec(read(`README${suffix}`))!;
    const prose = proseOf(read(`docs/analysis${suffix}`) + findings);
    assert.deepEqual(prose.match(/\d.{0,30}/g), null);
  });

test('no page names a withdrawn patch series', () => {
  const records = [...allRecordedRuns(), ...recordedFailovers(), ...recordedSimulations()];
  const withdrawn = new Set(records.filter(hasOutdatedPatches).flatMap(({ series }) => series ?? []));
  assert.ok(withdrawn.size > 0);
  const named = globSync(['*.md', 'docs/**/*.md'], { cwd: projectRoot }).flatMap((page) =>
    [...withdrawn].filter((series) => read(page).includes(series)).map((series) => `${page}: ${series}`),
  );
  assert.deepEqual(named, []);
});

test('.gitattributes marks exactly the files that scripts write whole', () => {
  const wholePages = [...pages].filter(([, text]) => !text.includes('<!-- generated: ')).map(([file]) => file);
  const written = [
    ...wholePages,
    verbsPageFile,
    schemaFile,
    editorStepsPath,
    ...yamlInputKinds.map(schemaPath),
    ...globSync(path.join(recordingsFolder, '*.{json,br}')),
  ].map((file) => path.relative(projectRoot, path.resolve(projectRoot, file)));
  const listing = ['ls-files', '--cached', '--others', '--exclude-standard', ':(attr:linguist-generated)'];
  const marked = execFileSync('git', listing, { cwd: projectRoot, encoding: 'utf8' }).trim().split('\n');
  assert.deepEqual(marked.toSorted(), written.toSorted());
});
