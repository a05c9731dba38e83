import assert from 'node:assert/strict';
import { copyFileSync, existsSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { execa } from 'execa';
import { projectRoot } from '../../base/paths/project-root.ts';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { allowedImports } from './layers.ts';

type Sample = readonly [folder: string, source: string];

async function refusedIn(samples: readonly Sample[]): Promise<string[]> {
  await using root = await temporaryFolder();
  for (const [folder, source] of samples) {
    mkdirSync(path.join(root.path, folder), { recursive: true });
    writeFileSync(path.join(root.path, folder, 'sample.ts'), source);
  }
  mkdirSync(path.join(root.path, 'tools/dev/lint'), { recursive: true });
  for (const file of [
    'oxlint.config.ts',
    'tools/dev/lint/plugin.ts',
    'tools/dev/lint/layers.ts',
    'tools/dev/lint/plain-code.ts',
    'tools/dev/lint/verb-names.ts',
  ])
    copyFileSync(path.join(projectRoot, file), path.join(root.path, file));
  symlinkSync(path.join(projectRoot, 'node_modules'), path.join(root.path, 'node_modules'));
  const { stdout } = await execa('oxlint', ['--format', 'json', 'reference-impl', 'tools', 'steps'], {
    cwd: root.path,
    localDir: projectRoot,
    preferLocal: true,
    reject: false,
  });
  const { diagnostics } = JSON.parse(stdout) as { diagnostics: { code: string; filename: string }[] };
  const refused = diagnostics.filter(({ code }) =>
    /no-restricted-|layers|verb-names|one-assignment|telling-names/.test(code),
  );
  return refused.map(({ filename }) => path.dirname(filename)).sort();
}

const forbidden: readonly Sample[] = [
  ['reference-impl/store', "import '../remoting/server.ts';"],
  ['reference-impl/raft', "import 'node:timers';"],
  ['reference-impl/broker', "import { writeFileSync } from 'node:fs';\nwriteFileSync('a', 'b');"],
  ['reference-impl/bin', "import '../../tools/base/errors.ts';"],
  ['tools/base', "export * from '../lab/machine/ports.ts';"],
  ['tools/model/deployment/read', "import '../../../operate/doctor/rule.ts';"],
  ['tools/lab/cluster', "import '../../../reference-impl/broker/start.ts';"],
  ['tools/lab/traffic', "await import('../../operate/explain/output/timeline-text.ts');"],
  ['tools/lab/judge/files', "import { readFileSync } from 'node:fs';"],
  ['tools/lab/judge/issues', "import { knownIssues } from '../../../model/known-issues/known-issue.ts';"],
  ['tools/lab/judge/clock', 'export const nowMs = Date.now();'],
  ['tools/lab/assertions', "import '../actions/partition.ts';"],
  ['tools/operate/upgrade', "import '../../suite/report/types.ts';"],
  ['tools/suite/bench', "import '../../cli/program.ts';"],
  ['tools/operate/unlisted', "import '../../base/errors.ts';"],
  ['tools/unlisted', "import '../base/errors.ts';"],
  ['steps', "import '../reference-impl/client/call.ts';"],
  ['tools/lab/upgrade/equal', "export const stops = (step) => step.action?.verb === 'stop';"],
  ['tools/lab/upgrade/switch', "export function f({ verb }) { switch (verb) { case 'stop': } }"],
  ['tools/operate/upgrade/list', "export const stops = ({ verb }) => ['stop'].includes(verb);"],
  ['tools/operate/upgrade/table', 'export const seconds = ({ verb }) => ({ stop: 5 })[verb];'],
  ['tools/base/declared', 'export const [low, high] = [1, 2] as const;'],
  ['tools/base/assigned', 'export function reset(range) { [range.low, range.high] = [0, range.low]; }'],
  ['tools/base/parameter', 'export const keys = (rows) => rows.map((one) => one.key);'],
  ['tools/base/renamed', 'export function keyOf({ key: own }) { return own; }'],
];

const allowed: readonly Sample[] = [
  ['tools/base/swap', 'export function swap(row) { [row[0], row[1]] = [row[1]!, row[0]!]; }'],
  ['tools/base/spread', 'export const [first] = [...new Set([1])];'],
  ['reference-impl/ha', "import '../base/bytes.ts';"],
  ['tools/lab/trial/nested', "import '../../cluster/cluster.ts';"],
  ['tools/lab/upgrade/effects', 'export const effectsOf = (verbs, { verb }) => verbs[verb].effects;'],
  ['tools/operate/other/nested', "import '../own.ts';"],
];

test('the linter rejects exactly the imports that the layer table does not allow, tests of the name of a verb, and compressed code', async () => {
  assert.deepEqual(await refusedIn([...forbidden, ...allowed]), forbidden.map(([folder]) => folder).sort());
});

test('each row of the layer table names an existing folder, and may import only earlier rows', () => {
  const rows = Object.keys(allowedImports);
  for (const [index, row] of rows.entries()) {
    assert.ok(existsSync(path.join(projectRoot, row)), row);
    for (const imported of allowedImports[row]!)
      assert.ok(rows.slice(0, index).includes(imported), `${row}: ${imported}`);
  }
});
