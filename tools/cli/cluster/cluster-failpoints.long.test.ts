import assert from 'node:assert/strict';
import { test } from 'node:test';
import { startCommand } from '../../base/command.fixture.ts';
import { until } from '../../base/waiting/until.ts';
import type { GroupState } from '../../lab/cluster/group-state.ts';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import type { ServerStatus } from '../../lab/local-cluster/status.ts';
import { failpoints } from '../../lab/faults/failpoint.ts';

interface Status {
  readonly servers: readonly ServerStatus[];
  readonly groups: readonly GroupState[];
}

test('hit kills a server of a local cluster at a failpoint, and mend clears the failpoint', async (t) => {
  const folder = await temporaryFolder();
  const env = { XDG_STATE_HOME: folder.path, NO_COLOR: '1' };
  const cluster = (...args: string[]) => startCommand(['tools/cli/cluster.ts', ...args], { env });
  const succeeds = async (...args: string[]) => {
    const { exitCode, stderr } = await cluster(...args);
    assert.equal(exitCode, 0, stderr);
  };
  const status = async () => JSON.parse((await cluster('status', '--json')).stdout) as Status;
  t.after(async () => {
    await cluster('down', '--all');
    await folder[Symbol.asyncDispose]();
  });

  await succeeds('up', 'pair', '--failpoints');
  const lacking = await startCommand(['tools/cli/cluster.ts', 'hit', 'broker-a-1', 'failed@dispatch'], {
    env,
    expectsInconclusive: true,
  });
  assert.notEqual(lacking.exitCode, 0);
  assert.ok(lacking.stderr.includes(failpoints.find(({ name }) => name === 'dispatch')!.text), lacking.stderr);

  // A slave copies topics every second, so it reaches this point without traffic.
  await succeeds('hit', 'broker-a-1', 'killed@store-copied-topics');
  const down = (await status()).servers.filter(({ ready }) => !ready).map(({ name }) => name);
  assert.deepEqual(down, ['broker-a-1']);

  await succeeds('mend', 'broker-a-1');
  const isInSync = ({ groups }: Status) => groups[0]!.syncStateSet?.includes('broker-a-1') === true;
  await until('the slave is in sync again', status, isInSync, { deadlineMs: 30_000 });
  // The server can reach the failpoint again only if `mend` cleared the first fault.
  await succeeds('hit', 'broker-a-1', 'delayed@store-copied-topics');
});
