// The settings of this run. The `conformance` command passes them in the environment. When `cucumber-js` is run
// directly there are none, so this file uses defaults and sets up the run itself.
import path from 'node:path';
import { threadId } from 'node:worker_threads';
import { AfterAll, BeforeAll } from '@cucumber/cucumber';
import { displayPath, resultsFolder } from '../../tools/base/paths/user-folder.ts';
import { lockResultFolder } from '../../tools/lab/machine/held-folder.ts';
import { useWatchedScratchFolder } from '../../tools/lab/machine/watcher.ts';
import { startLinkServer } from '../../tools/lab/network/link-server.ts';
import { defaultRunSettings, type RunSettings, settingsFromEnv } from '../../tools/lab/settings/run-settings.ts';

const given = settingsFromEnv();
export const runSettings = given ?? standaloneSettings();

function standaloneSettings(): RunSettings {
  const time = new Date().toISOString().replaceAll(/[:.]/g, '-');
  // With --parallel, each thread has a folder and a link server of its own.
  const runFolder = path.join(resultsFolder(), `cucumber-${time}-${threadId}`);
  const resources = new AsyncDisposableStack();
  let toxiproxyUrl: string | null = null;

  BeforeAll(async () => {
    resources.use(await useWatchedScratchFolder());
    resources.use(await lockResultFolder(runFolder));
    const linkServer = resources.use(await startLinkServer({ runFolder }));
    toxiproxyUrl = linkServer.url;
    console.error(`${linkServer.text} Logs and histories: ${displayPath(runFolder)}`);
  });
  AfterAll(() => resources.disposeAsync());

  return {
    ...defaultRunSettings,
    runFolder,
    get toxiproxyUrl() {
      return toxiproxyUrl;
    },
    isStandalone: true,
  };
}
