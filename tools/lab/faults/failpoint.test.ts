import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { dir } from 'tmp-promise';
import { Unsupported } from '../../base/errors.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import { parseOneTarget } from '../targets/targets.ts';
import { needsFailpoints } from './failpoint-faults.ts';
import { failpoints } from './failpoint.ts';
import { parseFaultName, faults } from './faults.ts';
import type { FaultyServer } from './faulty-server.ts';
import { instrumentProcess } from '../host/real/install-failpoints.ts';
import { realInternals } from '../host/real/internals.ts';

test('the failpoints marked as reference are exactly those in the source of the reference server', () => {
  const sources = globSync('reference-impl/**/!(*.test).ts', { cwd: projectRoot });
  const called = sources.flatMap((file) =>
    Array.from(
      readFileSync(path.join(projectRoot, file), 'utf8').matchAll(/\bfailpoint\w*\('([\w-]+)'/g),
      ([, name]) => name!,
    ),
  );
  assert.deepEqual(new Set(called), new Set(failpoints.filter(({ reference }) => reference).map(({ name }) => name)));
});

test('only a step that names a failpoint needs failpoints', () => {
  assert.ok(needsFailpoints('2 slaves are held before it appends copied bytes for 100 ms'));
  assert.ok(!needsFailpoints('the master is killed'));
});

test('a failpoint fault is unsupported if the server has no failpoints, or lacks this one', async (t) => {
  const folder = await dir({ unsafeCleanup: true });
  t.after(() => folder.cleanup());
  const arm = (env: Record<string, string>) => () =>
    faults[parseFaultName('held@append-copied')].arm!({
      internals: realInternals({ name: 'one', logFile: path.join(folder.path, 'one.log'), env }),
    } as FaultyServer);
  const install = (role: 'namesrv' | 'broker') =>
    instrumentProcess({ agent: null }, parseOneTarget('reference:new'), [role], path.join(folder.path, role));
  assert.throws(arm({}), /cluster up --failpoints/);
  assert.throws(arm(install('namesrv')), Unsupported);
  assert.doesNotThrow(arm(install('broker')));
});
