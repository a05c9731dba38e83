import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { projectRoot } from '../../../base/paths/project-root.ts';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { dryRun } from '../testing/dry-run.fixture.ts';

const sample = (name: string) => path.join(projectRoot, 'configs/samples', name);

test('files that enable controller mode and name no release are not taken for 4.x', async () => {
  await using folder = await temporaryFolder();
  const plan = path.join(folder.path, 'plan.yaml');
  writeFileSync(plan, 'steps:\n  - { for: each slave, steps: [restart] }\n');
  const { printed } = await dryRun([sample('production')], { plan });
  assert.doesNotMatch(printed, /(?<!Known issue in )4\.9\.7|4\.x|Do not go ahead|Fix first/);
  assert.match(printed, /Which release do you run now\?.* assume 5\./);
  assert.match(printed, /--from YOUR_RELEASE --to YOUR_RELEASE$/m);
});

test('such files get a plan to a named release, and other files are still taken for 4.9.7', async () => {
  assert.match((await dryRun([sample('production')], { to: '5.5.1' })).printed, /"plan": "elected-roles"/);
  const { printed } = await dryRun([sample('production-4.9')], { to: '5.5.1', goal: 'new-release' });
  assert.match(printed, /Which release do you run now\?.* assume 4\.9\.7/);
});

test('the grave hazards of a named release are stated, even if the same release is assumed to run', async () => {
  const { printed } = await dryRun([sample('production')], { to: '5.3.3' });
  assert.match(printed, /^Your files show no release.* one topic has a message type/m);
});
