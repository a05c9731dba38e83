import assert from 'node:assert/strict';
import { test } from 'node:test';
import { execa } from 'execa';
import { startProgram } from '../../base/command.fixture.ts';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { installProxy } from '../../lab/cluster/apache-proxy.ts';
import { type ClientFeature, clientFeatures, prepareClientFeatures } from '../../lab/stock-clients/feature-run.ts';
import { skipWithout } from '../../lab/machine/needs.fixture.ts';

/** The clients need the default ports, which are free in a network namespace of the test's own. */
const ownNetwork = ['--net', '--map-root-user'];
const node = `'${process.execPath}' --disable-warning=ExperimentalWarning`;

async function whyNot(): Promise<string | false> {
  const missing = await skipWithout('java', 'javac', 'mvn', 'unshare', 'ip');
  if (missing) return missing;
  const { failed } = await execa('unshare', [...ownNetwork, 'true'], { reject: false });
  return failed && 'allow user and network namespaces (unshare --net --map-root-user)';
}

const features = Object.keys(clientFeatures) as ClientFeature[];
const skip = await whyNot();

/**
 * Runs all client features against a cluster in its own network namespace, and returns the output. Dependencies are
 * downloaded first.
 */
async function tryAll(...options: string[]): Promise<string> {
  await installProxy();
  await prepareClientFeatures();
  await using folder = await temporaryFolder();
  const script = `ip link set lo up
    trap "${node} tools/cli/cluster.ts down" EXIT
    ${node} tools/cli/cluster.ts up every-feature --proxy && ${node} tools/cli/clients.ts ${options.join(' ')}`;
  const { all, exitCode } = await startProgram('unshare', [...ownNetwork, 'sh', '-c', script], {
    env: { XDG_STATE_HOME: folder.path, NO_COLOR: '1' },
  });
  assert.equal(exitCode, 0, all);
  return all;
}

function assertWork(printed: string): void {
  const working = printed.split('\n').flatMap((line) => /^(\S+): works\. [1-9]/.exec(line)?.[1] ?? []);
  assert.deepEqual(working.sort(), [...features].sort(), printed);
}

test("every feature of Apache's clients works, without duplicate messages", { skip }, async () => {
  assertWork(await tryAll('--messages', '60'));
});

test('every client feature keeps working when the master is killed, and no message is lost', { skip }, async () => {
  const printed = await tryAll('--messages', '150', '--failover');
  assert.match(printed, /^broker-a-\d was master, and was killed$/m);
  assertWork(printed);
});
