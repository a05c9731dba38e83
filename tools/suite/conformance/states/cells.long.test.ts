import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { after, suite, test } from 'node:test';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { startLinkServer } from '../../../lab/network/link-server.ts';
import { defaultRunSettings, settingsToEnv } from '../../../lab/settings/run-settings.ts';
import { type MutatedServerBuild, changedServersVariable } from '../../../lab/targets/changed-servers.ts';
import { buildChangedServer } from '../../planted/source-changes.ts';
import { loadSteps } from '../runner/step-library.ts';
import { stories } from './stories.fixture.ts';
import type { Story } from './story.fixture.ts';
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

const serversFile = path.join(runFolder.path, 'changed-servers.json');
const servers: Record<string, MutatedServerBuild> = {};
process.env[changedServersVariable] = serversFile;

/** Builds the servers of a story, and returns the feature file by which the lab finds them. */
async function buildServers({ name, defects = [] }: Story, mode: string): Promise<string> {
  const featureFile = path.join(runFolder.path, 'stories', mode, name, 'cells.feature');
  mkdirSync(path.dirname(featureFile), { recursive: true });
  servers[featureFile] = { programs: await buildChangedServer({ name, changes: defects }), env: {} };
  writeFileSync(serversFile, JSON.stringify(servers));
  return featureFile;
}

// The stories mostly wait, above all for slaves with fixed roles, which copy their master's tables once a minute.
suite('states pass where they are true and fail where they are false, with every subject', { concurrency: 4 }, () => {
  for (const story of stories)
    for (const mode of story.modes)
      test(`${story.name}: ${mode}`, async (t) => {
        await using run = new StoryRun(library, story, mode, await buildServers(story, mode));
        // A step that throws must not hide the wrong cells of earlier stages.
        t.after(() => t.diagnostic([`cells: ${JSON.stringify(run.cells)}`, ...run.wrongCells].join('\n')));
        for (const stage of story.stages) await run.play(stage);
        assert.deepEqual(run.wrongCells, []);
        assert.ok(run.cells.fails > 0);
      });
});
