import assert from 'node:assert/strict';
import { test } from 'node:test';
import { startCommand } from '../../../base/command.fixture.ts';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { drawMutants } from './draw.ts';
import { buildWithMutants } from './plant.ts';

test('a seed draws the same mutants again, and a server with a thousand of them can be built', async () => {
  const many = await drawMutants(1, 1_000);
  assert.deepEqual(await drawMutants(1, 5), many.slice(0, 5));
  assert.notDeepEqual(await drawMutants(2, 5), many.slice(0, 5));
  await buildWithMutants(many);
});

test('one failover catches some mutants, and never reaches others', async () => {
  await using output = await temporaryFolder();
  const args = ['tools/cli/conformance.ts', 'master-replaced/killed', '--no-endings', '--planted', 'mutants:12'];
  const { exitCode, all } = await startCommand(args, { env: { SWITCHLAB_OUTPUT: output.path } });
  assert.equal(exitCode, 1, all);
  assert.match(all, /^caught {2}reference-impl/m);
  assert.match(all, /^SURVIVED, never reached/m);
});
