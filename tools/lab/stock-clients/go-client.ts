import { readFileSync } from 'node:fs';
import path from 'node:path';
import { execa } from 'execa';
import { cachedBuild } from './cached-build.ts';
import type { StockClient } from './client-program.ts';
import { projectRoot } from '../../base/paths/project-root.ts';

const sourceFolder = path.join(projectRoot, 'tools/lab/stock-clients/go');
/** How long the Go build may take. The first build downloads and compiles the client and all its dependencies. */
const buildDeadlineMs = 240_000;
/** The Go client's route polling interval, `_PullNameServerInterval`, which is not configurable. */
const routePollMs = 30_000;

export const goClientVersion = /rocketmq-client-go\/v2 v(\S+)/.exec(
  readFileSync(path.join(sourceFolder, 'go.mod'), 'utf8'),
)![1]!;

export async function prepareGoClient(): Promise<StockClient> {
  const program = await cachedBuild('go', sourceFolder, async (target) => {
    const args = ['build', '-buildvcs=false', '-o', target, '.'];
    await execa('go', args, { cwd: sourceFolder, timeout: buildDeadlineMs });
  });
  return {
    name: 'go',
    version: goClientVersion,
    routePollMs,
    command: async (role, args) => ({ command: program, args: [role, ...args], env: {} }),
  };
}
