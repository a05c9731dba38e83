import assert from 'node:assert/strict';
import { cpSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { switchlabCommand } from './own-command.ts';
import { projectRoot } from '../paths/project-root.ts';
import { withEnv } from '../with-env.fixture.ts';

const none = { INIT_CWD: undefined, SWITCHLAB_BIN: undefined, npm_command: undefined };

test('inside the checkout, a command is an npm script', () =>
  withEnv({ ...none, INIT_CWD: projectRoot }, async () => {
    assert.equal(switchlabCommand('cluster', 'down'), 'npm run cluster -- down');
    assert.equal(switchlabCommand('conformance'), 'npm run conformance');
  }));

test("outside the checkout, a command has --prefix with the checkout's path", () =>
  withEnv({ ...none, INIT_CWD: '/' }, async () => {
    assert.equal(switchlabCommand('doctor', 'conf/'), `npm --prefix ${projectRoot} run doctor -- conf/`);
  }));

test('a checkout path that contains a quote is escaped as one shell word', async () => {
  await using folder = await temporaryFolder();
  const checkout = path.join(folder.path, "a b/it's");
  for (const file of ['package.json', 'tools/base'])
    cpSync(path.join(projectRoot, file), path.join(checkout, file), { recursive: true });
  const moved = (await import(pathToFileURL(path.join(checkout, 'tools/base/text/own-command.ts')).href)) as {
    readonly switchlabCommand: typeof switchlabCommand;
  };
  await withEnv({ ...none, INIT_CWD: '/' }, async () => {
    assert.match(moved.switchlabCommand('doctor'), /^npm --prefix '[^']*\/a b\/it'\\''s' run doctor$/);
  });
});

test('a command names the program that the user called, and never lets npx look for it', async () => {
  const called = { ...none, INIT_CWD: '/shop', SWITCHLAB_BIN: '/shop/node_modules/.bin/switchlab' };
  const onPath = { ...called, PATH: '/shop/node_modules/.bin' };
  for (const [env, program] of [
    [onPath, 'switchlab'],
    [called, 'node_modules/.bin/switchlab'],
    [{ ...onPath, npm_command: 'exec' }, 'node_modules/.bin/switchlab'],
    [{ ...onPath, npm_command: 'exec', INIT_CWD: '/shop/orders' }, '/shop/node_modules/.bin/switchlab'],
  ] as const)
    await withEnv(env, async () => {
      assert.equal(switchlabCommand('cluster', 'down'), `${program} cluster down`);
    });
});
