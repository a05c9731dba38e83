// Rewrites the examples of all rules in ways that mean the same, and expects the same findings.
import assert from 'node:assert/strict';
import { globSync, readFileSync, readdirSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { folderWith, readDeploymentIn } from '../../../model/deployment/folder.fixture.ts';
import { diagnose, findingKeysOf } from '../diagnose.ts';

type Files = Record<string, string>;

function filesIn(folder: string): Files {
  const entries = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
  const files = entries.map(({ parentPath, name }) => path.join(parentPath, name));
  return Object.fromEntries(files.map((file) => [path.relative(folder, file), readFileSync(file, 'utf8')]));
}

async function findingsIn(files: Files): Promise<string[]> {
  await using folder = await folderWith(files);
  return diagnose(...readDeploymentIn(folder.base, { paths: ['.'] }).clusters)
    .flatMap(findingKeysOf)
    .sort();
}

const examples = globSync(path.join(import.meta.dirname, '../rules/*/{bad,near-miss}')).map(
  (folder) => [folder, filesIn(folder)] as const,
);

const places = {
  'a mount': /(?<=mountPath: *|(?:- |-v )"?[\w./-]+:)\/[\w/-]+(?=["\s,}])/g,
  'a store': /(?<=(?:storePathRootDir|controllerStorePath) *= *)\/[\w/-]+$/gm,
};

for (const [what, pattern] of Object.entries(places))
  test(`extra slashes and dots in the path of ${what} change no finding`, async () => {
    const respelled = (text: string) =>
      text.replaceAll(pattern, (matched) => `${matched.replace(/\/(?=[^/]*$)/, '/.//')}/`);
    const expected = new Map<string, string[]>();
    const actual = new Map<string, string[]>();
    for (const [folder, files] of examples) {
      if (Object.values(files).every((text) => respelled(text) === text)) continue;
      expected.set(folder, await findingsIn(files));
      actual.set(
        folder,
        await findingsIn(Object.fromEntries(Object.entries(files).map(([name, text]) => [name, respelled(text)]))),
      );
    }
    assert.ok(expected.size > 0);
    assert.deepEqual(actual, expected);
  });
