import assert from 'node:assert/strict';
import { test } from 'node:test';
import { withEnv } from '../../base/with-env.fixture.ts';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { readTopology, type Topology } from '../../lab/settings/topology.ts';
import { mapTargets } from '../../lab/targets/lab-defects.ts';
import { parseTargets } from '../../lab/targets/targets.ts';
import { prepareHost } from './prepare-host.ts';

async function preparedFor(...topologies: readonly (Topology | undefined)[]): Promise<string[]> {
  await using folder = await temporaryFolder();
  const prepared: string[] = [];
  const targets = mapTargets(parseTargets('reference'), (target) => ({
    ...target,
    prepare: async () => void prepared.push(target.release),
  }));
  const scenarios = topologies.map((topology) => ({ topology }));
  const needs = { targets, scenarios, request: {}, runFolder: folder.path, stop: new AbortController().signal };
  await withEnv({ SWITCHLAB_LINKS: 'builtin' }, async () => {
    await using linkServer = await prepareHost(needs);
    assert.notEqual(linkServer?.url, null);
  });
  return prepared;
}

test('the old release is installed only if a selected scenario may use it', async () => {
  const ofNewRelease = readTopology('nameservers/new-without-controller', 'brokers/fixed-role');
  assert.deepEqual(await preparedFor(ofNewRelease), ['new']);
  assert.deepEqual(await preparedFor(ofNewRelease, readTopology('nameservers/old', 'brokers/old')), ['new', 'old']);
  assert.deepEqual(await preparedFor(undefined), ['new', 'old']);
});
