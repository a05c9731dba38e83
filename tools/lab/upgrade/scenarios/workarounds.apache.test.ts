// Scenarios leave out the steps that avoid a known issue, so this test shows that those steps work where they are
// needed.
import path from 'node:path';
import { test } from 'node:test';
import { prepareTargets } from '../../cluster/prepare-targets.ts';
import { temporaryFolder } from '../../machine/folders.ts';
import { skipWithout } from '../../machine/needs.fixture.ts';
import { readProfile } from '../../settings/profile.ts';
import { apacheTarget } from '../../targets/apache.ts';
import { parseTargets } from '../../targets/targets.ts';
import { PlanSteps } from './plan-steps.ts';
import { Run } from '../../runner/run.ts';

const skip = await skipWithout('java', 'mvn');
const shape = { namesrvs: 1, controllers: 1, groups: 1, replicas: 2 };

for (const [plan, release] of [
  ['master-slave-master-first', '4.9.7'],
  ['controller-mode-from-5.1.0', '5.1.0'],
] as const)
  test(`${plan} gets a lagging slave of ${release} in sync on 5.5.1`, { skip }, async () => {
    await using folder = await temporaryFolder();
    const targets = parseTargets('apache:5.5.1');
    await prepareTargets([targets.new]);
    const lab = { targets, profile: readProfile(targets.defaultProfile), seed: 1, observe() {} };
    const config = { broker: { allAckInSyncStateSet: true } };
    const evidenceFolder = path.join(folder.path, 'evidence');
    const options = {
      ...lab,
      plan,
      shape,
      config,
      evidenceFolder,
      from: apacheTarget(release),
      keepsWorkarounds: true,
    };
    await using started = await Run.start(await PlanSteps.setup(options, false));
    const trial = started.subject;
    await trial.run();
    trial.assertEveryStepHeld();
    await trial.assertFailoverWorks();
    await trial.assertNoLoss();
    await trial.audit();
  });
