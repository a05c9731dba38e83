// A step that replaces one store must not turn off the audit of the tables that the plan keeps.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { startCommand } from '../../base/command.fixture.ts';
import { temporaryFolder } from '../machine/folders.ts';

for (const scenario of ['upgrade-copies-log', 'dledger-with-its-data'])
  test(`${scenario} detects a release that ignores the old consumer offsets`, async () => {
    await using output = await temporaryFolder();
    const args = ['tools/cli/conformance.ts', scenario, '--planted', 'old-offsets-file-ignored'];
    const { exitCode, all } = await startCommand(args, { env: { SWITCHLAB_OUTPUT: output.path } });
    assert.equal(exitCode, 0, all);
    assert.match(all, /offset of the consumer group/);
  });
