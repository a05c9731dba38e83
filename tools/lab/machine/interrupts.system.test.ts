import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { execa } from 'execa';
import { until } from '../../base/waiting/until.ts';
import { temporaryFolder } from './folders.ts';

test('a program started by npm is interrupted when its parent shell is killed', async (t) => {
  await using folder = await temporaryFolder();
  const note = path.join(folder.path, 'note');
  const program = `
    import { writeFileSync } from 'node:fs';
    import { interruptSignal } from ${JSON.stringify(new URL('interrupts.ts', import.meta.url))};
    const busy = setInterval(() => undefined, 1000);
    interruptSignal().addEventListener('abort', ({ target }) => {
      writeFileSync(${JSON.stringify(note)}, target.reason);
      clearInterval(busy);
    });
    writeFileSync(${JSON.stringify(note)}, 'runs');`;
  const args = ['--disable-warning=ExperimentalWarning', '--input-type=module', '--eval', program];
  // The trailing `true` makes the shell fork the program instead of replacing itself with it.
  const shell = execa('sh', ['-c', '"$0" "$@"; true', process.execPath, ...args], {
    env: { npm_command: 'exec' },
    stdio: 'ignore',
    reject: false,
  });
  t.after(() => shell.kill('SIGKILL'));
  const noted = (text: string) =>
    until(
      `the program notes "${text}"`,
      () => (existsSync(note) ? readFileSync(note, 'utf8') : ''),
      (seen) => seen === text,
      { deadlineMs: 20_000 },
    );
  await noted('runs');
  shell.kill('SIGTERM');
  await noted('SIGTERM');
});
