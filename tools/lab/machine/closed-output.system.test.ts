import assert from 'node:assert/strict';
import { test } from 'node:test';
import { execa } from 'execa';

test('tolerateClosedOutput lets a program finish after its stdout is closed', async () => {
  const program = `
    import { setTimeout as delay } from 'node:timers/promises';
    import { tolerateClosedOutput } from ${JSON.stringify(new URL('closed-output.ts', import.meta.url))};
    tolerateClosedOutput();
    for (let line = 0; line < 5; line++) { console.log(line); await delay(10); }
    console.error('the end');`;
  const args = ['--disable-warning=ExperimentalWarning', '--input-type=module', '--eval', program];
  const run = execa(process.execPath, args, { reject: false });
  run.stdout.destroy();
  const { exitCode, stderr } = await run;
  assert.deepEqual([exitCode, stderr], [0, 'the end']);
});
