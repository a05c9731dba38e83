// Tests that open a socket to the network run in a network namespace of their own, which no other machine can reach.
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { execa } from 'execa';

/** An address of the namespace that is not loopback. RFC 5737 reserves it for documentation. */
export const outsideHost = '192.0.2.1';

const insideVariable = 'SWITCHLAB_OWN_NETWORK';
export const isInOwnNetwork: boolean = process.env[insideVariable] !== undefined;

const setUp = `ip link set lo up && ip address add ${outsideHost}/32 dev lo && exec "$@"`;
const inNamespace = ['--net', '--map-root-user', 'sh', '-c', setUp, 'sh'];
const lacksNamespaces =
  !isInOwnNetwork &&
  (await execa('unshare', [...inNamespace, 'true'], { reject: false })).failed &&
  'needs Linux with unshare and ip, and permission to create user namespaces';

/** Declares a test that runs in a new process of the test file, in a new namespace. */
export function testInOwnNetwork(
  name: string,
  { skip = false }: { readonly skip?: string | false },
  body: (t: TestContext) => Promise<void>,
): void {
  if (isInOwnNetwork) return void test(name, body);
  void test(name, { skip: skip || lacksNamespaces }, async () => {
    const pattern = `--test-name-pattern=^${name.replaceAll(/\W/g, '.')}$`;
    const command = [process.execPath, '--test-reporter=tap', pattern, process.argv[1]!];
    const env = { [insideVariable]: '1', NODE_TEST_CONTEXT: undefined };
    const { failed, all } = await execa('unshare', [...inNamespace, ...command], { env, all: true, reject: false });
    assert.ok(!failed && /^# pass [1-9]/m.test(all), all);
  });
}

/** The hosts of all listening sockets in the namespace, according to `ss`, which shares no code with the lab. */
export async function listeningHosts(): Promise<string[]> {
  const { stdout } = await execa('ss', ['-ltnH'], { lines: true });
  const hosts = stdout.map((line) =>
    line
      .split(/\s+/)[3]!
      .replace(/^\[::ffff:(.*)\]/, '$1')
      .replace(/:\d+$/, ''),
  );
  return [...new Set(hosts)].sort();
}
