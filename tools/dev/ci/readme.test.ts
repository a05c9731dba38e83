import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { projectRoot } from '../../base/paths/project-root.ts';

const read = (page: string) => readFileSync(path.join(projectRoot, page), 'utf8');
const english = read('README.md');
const chinese = read('README.zh-CN.md');

/**
 * Returns the lines of code blocks, and inline commands and options. Comments are stripped, because they are
 * translated.
 */
function commandsIn(text: string): string[] {
  const code = text.matchAll(/^```\w*\n([^]*?)^```$|`((?:npm |npx |--)[^`\n]+)`/gm);
  return [...code].flatMap(([, block, inline]) =>
    (block ?? inline!)
      .replaceAll(/(?:^| +)#.*/gm, '')
      .trim()
      .split('\n'),
  );
}

const pagesIn = (text: string) => Array.from(text.matchAll(/\]\((?!README|#)([^)]+)\)/g), ([, target]) => target!);

test('the Chinese README has the commands of the English one, in the same order', () => {
  assert.ok(commandsIn(english).includes('npm run doctor -- configs/samples/production --version 5.5.1'));
  const withoutOutputs = english.replaceAll(/^```text\n[^]*?^```$/gm, '');
  assert.deepEqual(commandsIn(withoutOutputs).slice(0, 2), ['npm start', 'npm test']);
  assert.deepEqual(commandsIn(chinese), commandsIn(english));
});

test('both READMEs link to the same pages, and to each other', () => {
  assert.deepEqual(pagesIn(chinese.replaceAll('.zh-CN.md', '.md')), pagesIn(english));
  assert.ok(english.includes('](README.zh-CN.md)'));
  assert.ok(chinese.includes('](README.md)'));
});

const linksOf = (page: string) => pagesIn(read(page).replaceAll('.zh-CN.md', '.md'));

for (const name of ['analysis', 'concepts', 'leave-dledger', 'tutorial', 'upgrade'])
  test(`the Chinese ${name}.md has the commands and links of the English one, in the same order`, () => {
    const commandsOf = (page: string) => commandsIn(read(page).replaceAll(/^```mermaid\n[^]*?^```$/gm, ''));
    assert.deepEqual(commandsOf(`docs/${name}.zh-CN.md`), commandsOf(`docs/${name}.md`));
    assert.deepEqual(linksOf(`docs/${name}.zh-CN.md`), linksOf(`docs/${name}.md`));
  });

test('the upgrade guide has the command that rehearses on Apache RocketMQ', () => {
  const command = 'npm run rehearse -- conf/ --from 4.9.7 --to 5.5.1 --name upgrade';
  assert.ok(commandsIn(read('docs/upgrade.md')).includes(command));
});

test('each index links to every page of its language in docs', () => {
  const pages = globSync('*.md', { cwd: path.join(projectRoot, 'docs') }).filter((page) => !page.startsWith('README'));
  const indexOf = (page: string) => read(page.includes('.zh-CN') ? 'docs/README.zh-CN.md' : 'docs/README.md');
  assert.deepEqual(
    pages.filter((page) => !indexOf(page).includes(`](${page})`)),
    [],
  );
});

test('the page about plans shows the file that its command runs', () => {
  assert.ok(read('docs/plans.md').includes(read('examples/controller-mode-plan.yaml')));
});

test('the tutorial shows the files that its commands run', () => {
  for (const page of ['docs/tutorial.md', 'docs/tutorial.zh-CN.md'])
    for (const file of ['topology.yaml', 'failover.feature', 'plan.yaml'])
      assert.ok(read(page).includes(read(`examples/tutorial/${file}`)), `${page}: ${file}`);
});
