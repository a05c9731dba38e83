import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { existsSync, globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { projectRoot } from '../../base/paths/project-root.ts';

// Checks that every file, section and script named in the documentation exists, since moves and renames break them
// silently.

const pages = globSync(['*.md', 'docs/**/*.md', 'features/*.md'], { cwd: projectRoot });
const sources = globSync(
  ['{reference-impl,tools,steps}/**/*.{ts,mjs,java,go}', 'features/**/*.feature', '*.config.ts'],
  { cwd: projectRoot },
);
const folders = [
  '.github',
  'configs',
  'docs',
  'examples',
  'features',
  'golden',
  'matrix',
  'reference-impl',
  'steps',
  'tools',
];
const { scripts } = JSON.parse(readFileSync(path.join(projectRoot, 'package.json'), 'utf8')) as {
  scripts: Readonly<Record<string, string>>;
};

/** Returns a page's inline code spans. Fenced blocks are skipped, because they also contain program output. */
function codeIn(text: string): string[] {
  const inline = text.replaceAll(/^```[^]*?^```$/gm, '');
  return Array.from(inline.matchAll(/`([^`\n]+)`/g), ([, code]) => code!);
}

/** Returns the repository path in a code span, without any `:line` suffix, or null if the span is not such a path. */
function pathIn(code: string): string | null {
  const name = code.replace(/:\d+$/, '').replace(/\/$/, '');
  return /^[\w./*-]+$/.test(name) && folders.includes(name.split('/')[0]!) && name.includes('/') ? name : null;
}

/** Returns a page's anchors: those GitHub generates for headings, and explicit `<a id>` ones. */
function anchorsOf(file: string): string[] {
  const text = readFileSync(file, 'utf8');
  const headings = Array.from(text.matchAll(/^#+ (.+)$/gm), ([, title]) =>
    title!
      .toLowerCase()
      .replaceAll(/[^\p{L}\p{N}_ -]/gu, '')
      .replaceAll(' ', '-'),
  );
  return [...headings, ...Array.from(text.matchAll(/<a id="([^"]+)"/g), ([, id]) => id!)];
}

const isThere = (name: string) =>
  name.includes('*') ? globSync(name, { cwd: projectRoot }).length > 0 : existsSync(path.join(projectRoot, name));
const isSource = (name: string) => sources.some((file) => file === name || file.endsWith(`/${name}`));

for (const page of pages) {
  const text = readFileSync(path.join(projectRoot, page), 'utf8');

  test(`${page} links to pages and pictures that exist`, () => {
    const targets = Array.from(text.matchAll(/\]\((?!https?:)([^)#\s]+)[^)]*\)/g), ([, target]) => target!);
    const missing = targets.filter((target) => !existsSync(path.join(projectRoot, path.dirname(page), target)));
    assert.deepEqual(missing, []);
  });

  test(`${page} links to sections that exist`, () => {
    const links = [...text.matchAll(/\]\(((?!https?:)[^)#\s]*)#([^)]+)\)/g)];
    const missing = links.filter(([, target, anchor]) => {
      const file = path.join(projectRoot, target ? path.join(path.dirname(page), target) : page);
      return !anchorsOf(file).includes(anchor!);
    });
    assert.deepEqual(
      missing.map(([link]) => link),
      [],
    );
  });

  test(`${page} links to no YAML file`, () => {
    assert.equal(text.match(/\]\((?!https?:)[^)]*\.ya?ml\)/g), null);
  });

  test(`${page} names files that exist`, () => {
    const missing = codeIn(text).filter((code) => {
      const name = pathIn(code);
      if (name !== null) return !isThere(name);
      return /^[\w./-]+\.(ts|mjs)$/.test(code) && !isSource(code);
    });
    assert.deepEqual(missing, []);
  });

  test(`${page} names npm scripts that exist`, () => {
    const named = Array.from(text.matchAll(/\bnpm run (?:-s )?([\w:]+)/g), ([, script]) => script!);
    assert.deepEqual(
      named.filter((script) => !Object.hasOwn(scripts, script)),
      [],
    );
  });
}

// Anyone can register an unclaimed package or repository name, and a documented command that fetches it would run their
// code.
test('no file has a command that fetches a package or repository name that the project does not own', () => {
  const commandPattern = String.raw`(?<![\w/.-])(?:rocketmq-)?switchlab(?![\w/.-])`;
  const refused = [
    /\bOWNER\b/,
    /github\.com[/:][\w-]+\/(?:rocketmq-)?switchlab/,
    new RegExp(String.raw`\b(?:npx|npm (?:exec|x))\b(?!\W+no-install\b)(?:\W+-[\w-]+)*\W+${commandPattern}`),
    new RegExp(String.raw`\b(?:npm|pnpm|yarn|bun) (?:i|install|add)\b.*\s${commandPattern}`),
    new RegExp(String.raw`"${commandPattern}": "[\^~>=*\d]`),
  ];
  const args = ['grep', '-inIE', 'owner|switchlab', '--', ':!golden'];
  const lines = execFileSync('git', args, { cwd: projectRoot, encoding: 'utf8', maxBuffer: 2 ** 26 }).split('\n');
  assert.deepEqual(
    lines.filter((line) => refused.some((pattern) => pattern.test(line))),
    [],
  );
});
