import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { after, before, test } from 'node:test';
import { copyToProject, type InstalledPackage, installPackage } from './installed.fixture.ts';
import { runDocumentedTest } from './documented-tests.fixture.ts';
import { assertLinksWork } from './links.fixture.ts';

let user: InstalledPackage;
before(async () => {
  user = await installPackage();
  copyToProject(user, 'configs/samples', 'conf');
});
after(() => user[Symbol.asyncDispose]());

const switchlab = (...args: string[]) => user.run('npx', ['--no-install', 'switchlab', ...args]);

test("the installed package runs doctor on the user's files, and lists its plans", async () => {
  const doctor = await switchlab('doctor', 'conf/production', '--version', '5.5.1', '--json');
  assert.equal(doctor.code, 0, doctor.all);
  assert.equal((JSON.parse(doctor.out) as { files: unknown[] }).files.length, 11);
  const plans = await switchlab('list', 'plans', '--json');
  assert.ok((JSON.parse(plans.out) as unknown[]).length > 3, plans.all);
});

test('the installed package passes a compatibility scenario, using the built-in link server', async () => {
  const { code, all } = await switchlab(
    'conformance',
    'features/compatibility',
    '--tags',
    '@CTL-CMP-07',
    '--name',
    'cell',
  );
  assert.equal(code, 0, all);
  const report = JSON.parse(readFileSync(path.join(user.folder, 'test-results/cell/report.json'), 'utf8'));
  assert.equal(report.versions.links, 'built-in');
  assert.deepEqual(
    report.scenarios.map(({ verdict }: { verdict: string }) => verdict),
    ['pass'],
  );
  assert.ok(existsSync(path.join(user.folder, 'test-results/cell/report.html')));
});

test('the installed package starts a named cluster, and mqadmin lists its brokers', async () => {
  const up = await switchlab('cluster', 'up', '--json', '--name', 'mine');
  try {
    assert.equal(up.code, 0, up.all);
    const { namesrvAddr } = JSON.parse(up.out) as { namesrvAddr: string };
    const list = await switchlab('mqadmin', 'clusterList', '-n', namesrvAddr);
    assert.equal(list.out.match(/broker-a /g)?.length, 2, list.all);
  } finally {
    const down = await switchlab('cluster', 'down', '--name', 'mine');
    assert.equal(down.code, 0, down.all);
  }
});

test('the links of the installed manual work', () => {
  assertLinksWork(path.join(user.folder, 'node_modules/rocketmq-switchlab'));
});

test('the example for Node passes', async () => {
  copyToProject(user, 'examples/node/failover.test.js', 'failover.test.js');
  const { code, all } = await user.run('node', ['--test', 'failover.test.js']);
  assert.equal(code, 0, all);
  assert.match(all, /pass 1\b/);
});

test('the node:test example in the documentation passes unmodified', async () => {
  assert.match(await runDocumentedTest(user, 'node'), /\bpass 1\b/);
});

for (const runner of ['vitest', 'jest'] as const)
  test(`the ${runner} example in the documentation passes unmodified`, async () => {
    assert.match(await runDocumentedTest(user, runner), /Tests:? +1 passed/);
  });

test('the installed package rehearses an upgrade of the sample files', async () => {
  const args = ['--plan', 'nameservers-one-by-one', 'conf/production-4.9', '--name', 'upgrade', '--no-way-back'];
  const { code, all } = await user.run(
    'npx',
    ['--no-install', 'switchlab', 'rehearse', ...args, '--from', 'reference:old'],
    { expectsInconclusive: true },
  );
  assert.equal(code, 2, all);
  assert.match(all, /NameServers .* 0 of [\d,]+ [^]*^Master killed .*nothing lost/m);
  assert.ok(existsSync(path.join(user.folder, 'test-results/upgrade/runbook.html')), all);
});
