// Runs each command on Switchlab's own server with a defect of liveness, and with one of safety.
import path from 'node:path';
import { test } from 'node:test';
import assert from 'node:assert/strict';
import { applyDefect, plantedDefects } from '../planted-defect.ts';
import { bundleWithChanges } from '../../../lab/targets/bundle.ts';
import { commandLines, failuresIn, runCommand, searchLine } from './commands.fixture.ts';
import { programsVariable, referenceCache } from '../../../lab/targets/reference-programs.ts';
import { temporaryFolder } from '../../../lab/machine/folders.ts';

/** Each defect, and the checks or waits that report it. A step that waits for the election notices before the judge does. */
const defects = {
  'controller-ignores-dead-masters': ['failover', 'another-master'],
  'bodies-lose-their-last-byte': ['contents'],
};

for (const [command, args] of Object.entries({ ...commandLines, search: searchLine('reference', 120) }))
  for (const [name, failures] of Object.entries(defects))
    test(`${command} fails with the defect ${name}`, async () => {
      await using output = await temporaryFolder();
      const [defect] = plantedDefects([name]);
      const programs = await bundleWithChanges(referenceCache, (file, text) => applyDefect(defect!, file, text));
      const { exitCode, all } = await runCommand(args, output.path, { [programsVariable]: programs });
      assert.equal(exitCode, 1, all);
      assert.ok(
        failuresIn(output.path).some((one) => failures.includes(one)),
        all,
      );
    });

test('a correct server is not blamed for the writes that an operator has forbidden', async () => {
  await using output = await temporaryFolder();
  const feature = path.join(import.meta.dirname, 'fixture/read-only.feature');
  const { exitCode, all } = await runCommand(['conformance', feature, '--no-confirm', '--no-endings'], output.path);
  assert.equal(exitCode, 0, all);
});
