import assert from 'node:assert/strict';
import { mkdirSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { runWithExitCode } from './program.ts';

test('a folder that cannot be created is a setup error, printed without a stack trace', async (t) => {
  const { exitCode } = process;
  t.after(() => (process.exitCode = exitCode));
  const printed = t.mock.method(console, 'error', () => undefined);
  await runWithExitCode(() => mkdirSync(path.join(import.meta.filename, 'run')) ?? 0);
  assert.match(
    String(printed.mock.calls[0]!.arguments[0]),
    /^A file is in the way of the folder .*program\.test\.ts\/run: move that file/,
  );
  assert.equal(process.exitCode, 3);
});
