import type { TestContext } from 'node:test';
import { startCommand } from '../../base/command.fixture.ts';
import { temporaryFolder } from '../../lab/machine/folders.ts';

interface ClusterUser {
  readonly folder: string;
  readonly cluster: (...args: string[]) => ReturnType<typeof startCommand>;
}

/** Returns the command `cluster` with a state folder of its own. Its clusters stop when the test ends. */
export async function clusterUser(t: TestContext, variables: Record<string, string> = {}): Promise<ClusterUser> {
  const folder = await temporaryFolder();
  const env = { XDG_STATE_HOME: folder.path, ...variables };
  const cluster = (...args: string[]) => startCommand(['tools/cli/cluster.ts', ...args], { env });
  t.after(async () => {
    await cluster('down', '--all');
    await folder[Symbol.asyncDispose]();
  });
  return { folder: folder.path, cluster };
}
