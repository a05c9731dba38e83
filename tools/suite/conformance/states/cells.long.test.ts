import assert from 'node:assert/strict';
import { after, suite, test } from 'node:test';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { startLinkServer } from '../../../lab/network/link-server.ts';
import { defaultRunSettings, settingsToEnv } from '../../../lab/settings/run-settings.ts';
import { loadSteps } from '../runner/step-library.ts';
import { stories } from './stories.fixture.ts';
import { StoryRun } from './story-run.fixture.ts';

const runFolder = await temporaryFolder();
const links = await startLinkServer({ runFolder: runFolder.path, stop: new AbortController().signal });
after(async () => {
  await links[Symbol.asyncDispose]();
  await runFolder[Symbol.asyncDispose]();
});
Object.assign(
  process.env,
  settingsToEnv({ ...defaultRunSettings, computing: 1, runFolder: runFolder.path, toxiproxyUrl: links.url }),
);
const library = await loadSteps();

// The stories mostly wait, above all for slaves with fixed roles, which copy their master's tables once a minute.
suite('states pass where they are true and fail where they are false, with every subject', { concurrency: 3 }, () => {
  for (const { name, modes, stages } of stories)
    for (const mode of modes)
      test(`${name}: ${mode}`, async (t) => {
        await using folder = await temporaryFolder();
        await using run = new StoryRun(library, name, mode, folder.path);
        for (const stage of stages) await run.play(stage);
        t.diagnostic(`cells: ${JSON.stringify(run.cells)}`);
        assert.deepEqual(run.wrongCells, []);
        assert.ok(run.cells.holds > 0 && run.cells.fails > 0);
      });
});
