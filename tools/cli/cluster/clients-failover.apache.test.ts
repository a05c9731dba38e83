import assert from 'node:assert/strict';
import { test } from 'node:test';
import { startCommand } from '../../base/command.fixture.ts';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { skipWithout } from '../../lab/machine/needs.fixture.ts';

const skip = await skipWithout('java', 'javac', 'mvn');

test("POP, transactions and SQL92 filtering keep working in Apache's client when the master is killed", {
  skip,
}, async () => {
  await using folder = await temporaryFolder();
  const run = (script: string, ...args: string[]) =>
    startCommand([script, ...args, '--name', 'clients'], {
      env: { XDG_STATE_HOME: folder.path, NO_COLOR: '1' },
    });
  try {
    const up = await run('tools/cli/cluster.ts', 'up', 'every-feature');
    assert.equal(up.exitCode, 0, up.stderr);
    const unknown = await run('tools/cli/clients.ts', 'grpc-push');
    assert.deepEqual([unknown.exitCode, unknown.stdout], [3, '']);
    assert.match(unknown.stderr, /grpc-push: this needs a cluster started with --proxy/);
    const features = ['pop', 'transaction', 'sql'];
    const { exitCode, stdout, stderr } = await run(
      'tools/cli/clients.ts',
      ...features,
      '--failover',
      '--messages',
      '100',
    );
    assert.match(stdout, /^broker-a-0 was master, and was killed$/m, stdout + stderr);
    const answers = stdout.split('\n').filter((line) => /: works\. [1-9]\d* messages to come, 0 missing/.test(line));
    assert.deepEqual(
      answers.map((line) => line.split(':')[0]),
      features,
      stdout + stderr,
    );
    assert.equal(exitCode, 0);
  } finally {
    await run('tools/cli/cluster.ts', 'down');
  }
});
