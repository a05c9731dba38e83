import assert from 'node:assert/strict';
import { test } from 'node:test';
import { testVariants } from '../../../reference-impl/base/full-run.fixture.ts';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { composeFiles, kubernetesFiles, writeFiles } from '../../operate/upgrade/testing/containers.fixture.ts';
import { rehearse } from './rehearse.fixture.ts';

const clusters = { 'a Compose file': composeFiles, 'Kubernetes manifests': kubernetesFiles };

for (const [what, files] of testVariants(Object.entries(clusters)))
  test(`a cluster defined by ${what} is upgraded without message loss`, async (t) => {
    await using folder = await temporaryFolder();
    writeFiles(folder.path, files);
    const { run } = rehearse(
      t,
      folder.path,
      { plan: 'fixed-roles', stores: {} },
      { more: ['--profile', 'compressed'] },
    );
    const { exitCode, all } = await run;
    assert.equal(exitCode, 2, all);
    assert.match(all, /\[(\d+)\/\1\] [^]*No acknowledged message was lost\./);
  });
