import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import path from 'node:path';
import { after, before, test } from 'node:test';
import { copyTo, type Installed, installPackage } from './installed.fixture.ts';
import { runPasted } from './pasted.fixture.ts';

let user: Installed;
before(async () => {
  user = await installPackage();
});
after(() => user[Symbol.asyncDispose]());

for (const runner of ['vitest', 'jest'] as const)
  test(`the example for ${runner} passes as it is pasted`, async () => {
    assert.match(await runPasted(user, runner), /Tests:? +1 passed/);
  });

test('an upgrade of sample files is rehearsed', async () => {
  copyTo(user, 'configs/samples', 'conf');
  const args = ['--plan', 'nameservers-one-by-one', 'conf/production-4.9', '--name', 'upgrade', '--no-way-back'];
  const { code, all } = await user.run('npx', ['--no-install', 'switchlab', 'rehearse', ...args]);
  assert.equal(code, 0, all);
  assert.ok(existsSync(path.join(user.folder, 'test-results/upgrade/runbook.html')), all);
});
