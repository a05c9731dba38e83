import assert from 'node:assert/strict';
import { readFileSync, statSync, utimesSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { execa } from 'execa';
import { referencePrograms } from './reference-programs.ts';

/** Returns the programs as the first process of a run would get them: freshly bundled, and with coverage off. */
function bundled() {
  delete process.env.SWITCHLAB_PROGRAMS;
  return programs();
}

function programs() {
  const { NODE_V8_COVERAGE: coverage } = process.env;
  delete process.env.NODE_V8_COVERAGE;
  try {
    return referencePrograms();
  } finally {
    if (coverage !== undefined) process.env.NODE_V8_COVERAGE = coverage;
  }
}

test('each program is bundled into one self-contained file, which is reused while the sources are unchanged', async () => {
  const programs = bundled();
  assert.deepEqual(bundled(), programs);
  for (const program of Object.values(programs)) {
    assert.doesNotMatch(readFileSync(program, 'utf8'), /require\(["']\.\.?\//);
    const { stdout } = await execa(process.execPath, [program, '-h']);
    assert.match(stdout, new RegExp(`usage: ${path.basename(program, '.cjs')}`, 'i'));
  }
});

test('child processes of a run reuse the bundles that its first process built', (t) => {
  t.after(() => delete process.env.SWITCHLAB_PROGRAMS);
  const first = bundled();
  const folder = path.dirname(first.broker);
  utimesSync(folder, new Date(0), new Date(0));
  assert.deepEqual(programs(), first);
  assert.equal(statSync(folder).mtimeMs, 0);
  for (const other of ['/tmp', `${folder}-gone`]) {
    process.env.SWITCHLAB_PROGRAMS = other;
    assert.deepEqual(programs(), first);
  }
});
