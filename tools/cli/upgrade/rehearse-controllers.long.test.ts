// Rehearses operators' own plans for embedded controllers, with their rollback.
import assert from 'node:assert/strict';
import { cpSync } from 'node:fs';
import path from 'node:path';
import { type TestContext, test } from 'node:test';
import { projectRoot } from '../../base/paths/project-root.ts';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { type RehearsalJson, rehearse } from './rehearse.fixture.ts';

const procedures = path.join(projectRoot, 'tools/operate/upgrade/testing/procedures');

/** @param added the folder with the file of a new controller */
async function assertWorks(t: TestContext, plan: string, added?: string): Promise<void> {
  await using folder = await temporaryFolder();
  cpSync(path.join(procedures, 'embedded'), folder.path, { recursive: true });
  if (added !== undefined) cpSync(added, path.join(folder.path, 'added'), { recursive: true });
  const more = ['--json', '--profile', 'compressed'];
  const { all, stdout, exitCode } = await rehearse(t, folder.path, { plan, stores: {} }, { more, wayBack: true }).run;
  assert.equal(exitCode, 2, all);
  type Json = RehearsalJson & { readonly procedure: string; readonly checks: readonly string[] };
  const { procedure, checks, failover } = JSON.parse(stdout) as Json;
  assert.equal(procedure, 'works', all);
  assert.ok(checks.includes('application-progress'), all);
  assert.deepEqual(
    failover?.elections?.map(({ stoppedMs }) => stoppedMs !== null),
    [true],
    all,
  );
}

test('one controller is replaced, and the group then fails over', async (t) => {
  const plan = path.join(projectRoot, 'examples/replace-controller-plan.yaml');
  await assertWorks(t, plan, path.join(procedures, 'new-controller'));
});

test('embedded controllers move out of their NameServers, and the group then fails over', async (t) => {
  await assertWorks(t, path.join(procedures, 'plans/good-standalone-controllers.yaml'));
});
