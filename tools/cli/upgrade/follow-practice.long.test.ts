import path from 'node:path';
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { test } from 'node:test';
import { startCommand } from '../../base/command.fixture.ts';
import { until } from '../../base/waiting/until.ts';
import { temporaryFolder } from '../../lab/machine/folders.ts';

test('follow can be practised on a local cluster as the manual says, in Chinese', async () => {
  await using folder = await temporaryFolder();
  await using running = new AsyncDisposableStack();
  const env = {
    INIT_CWD: folder.path,
    SWITCHLAB_OUTPUT: path.join(folder.path, 'results'),
    XDG_STATE_HOME: folder.path,
  };
  const run = (name: string, ...args: string[]) =>
    startCommand([`tools/cli/${name}.ts`, ...args], { env, expectsInconclusive: true });
  const succeed = async (name: string, ...args: string[]) => {
    const { exitCode, all, stdout } = await run(name, ...args);
    assert.equal(exitCode, 0, all);
    return stdout;
  };
  const cluster = (...args: string[]) => succeed('cluster', ...args, '--name', 'practice');
  running.defer(async () => void (await cluster('down')));
  const { namesrvAddr } = JSON.parse(await cluster('up', '--json')) as { namesrvAddr: string };
  await run('doctor', '--live', namesrvAddr, '--save', 'site');
  const accepted = '- { finding: upgrade/half-written-message-survives-crash, reason: practice }';
  writeFileSync(path.join(folder.path, 'accept.yaml'), accepted);
  const options = ['--goal', 'restart', '--accept', 'accept.yaml', '--dry-run', '--name', 'practice'];
  const { exitCode, all } = await run('rehearse', 'site', ...options, '--language', 'zh-CN');
  assert.equal(exitCode, 2, all);

  /** Runs each command once `follow` has printed `heading` one more time. */
  const obey = async (more: readonly string[], heading: RegExp, commands: readonly string[]) => {
    const follow = run('follow', 'results/practice', '--live', namesrvAddr, ...more);
    running.defer(() => void follow.kill('SIGTERM'));
    let printed = '';
    follow.stdout.on('data', (chunk: Buffer) => (printed += String(chunk)));
    for (const [i, command] of commands.entries()) {
      await until(
        'follow shows the next step',
        () => printed,
        (text) => text.split(heading).length > i + 1,
        { deadlineMs: 60_000 },
      );
      await cluster(...command.split(' '));
    }
    assert.equal((await follow).exitCode, 0, printed);
    return printed;
  };
  const restarts = (...names: string[]) => names.flatMap((name) => [`kill ${name}`, `start ${name}`]);
  await obey([], /，共 4 步/, restarts('broker-a-1', 'broker-a-0'));
  assert.match(
    await succeed('follow', 'results/practice', '--back', '--language', 'en'),
    /Undo step[^]*\n\nResult: [^]*\nNext: .*--live/,
  );
  const undone = await obey(['--back', '--language', 'en'], /Undo step \d:/, restarts('broker-a-0', 'broker-a-1'));
  assert.match(undone, /\nResult: The rollback is complete\.\nNot tested: .*\nNext: .*\nRecord: /);
});
