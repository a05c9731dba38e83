import { test } from 'node:test';
import assert from 'node:assert/strict';
import { plantedDefects } from '../planted-defect.ts';
import { changedPrograms } from '../source-changes.ts';
import { commandLines, failuresIn, runCommand, searchLine } from './commands.fixture.ts';
import { programsVariable } from '../../../lab/targets/reference-programs.ts';
import { temporaryFolder } from '../../../lab/machine/folders.ts';

/** Tests each command on Switchlab's own server with a planted defect. @param failures the checks or waits of which one must report it */
export function testEveryCommand(name: string, ...failures: string[]): void {
  for (const [command, args] of Object.entries({ ...commandLines, search: searchLine('reference', 120) }))
    void test(`${command} fails with the defect ${name}`, async () => {
      await using output = await temporaryFolder();
      const [defect] = plantedDefects([name]);
      const programs = await changedPrograms(defect!);
      const { exitCode, all } = await runCommand(args, output.path, { [programsVariable]: programs });
      assert.equal(exitCode, 1, all);
      assert.ok(
        failuresIn(output.path).some((one) => failures.includes(one)),
        all,
      );
    });
}
