import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { type TestContext, test } from 'node:test';
import { stringify } from 'yaml';
import { temporaryFolder } from '../lab/machine/folders.ts';
import { type RehearsalJson, rehearse, writeCluster } from './rehearse.fixture.ts';

/** Rehearses the steps on the master of a pair, and rolls them back. */
async function rehearsed(t: TestContext, ...steps: readonly object[]) {
  await using plans = await temporaryFolder();
  await using folder = await temporaryFolder();
  const plan = path.join(plans.path, 'own.yaml');
  const requirement = 'CTL-UPG-01';
  const stage = {
    title: 'Master',
    for: 'each group',
    steps: steps.map((step) => Object.assign({ on: 'master', requirement, hand: ['Do it.'] }, step)),
  };
  const start = { namesrv: 'from', controller: 'none', broker: 'from', roles: 'fixed', controllers: 'none' };
  writeFileSync(
    plan,
    stringify({
      title: 'Own',
      about: 'Own.',
      requirements: [requirement],
      from: '4.9.7',
      to: '>=5.0.0',
      start,
      stages: [stage],
    }),
  );
  const cluster = { plan, files: [0, 1].map((i) => `production-4.9/broker-a-${i}.conf`), stores: {} };
  await writeCluster(folder.path, cluster);
  const more = ['--json', '--no-failover', '--profile', 'compressed'];
  const { all, stdout } = await rehearse(t, folder.path, cluster, { more, wayBack: true }).run;
  assert.notEqual(stdout, '', all);
  return { ...(JSON.parse(stdout) as RehearsalJson & { conclusion: string }), all };
}

test('a rollback fails if it leaves the new release, or restores a file without a restart', async (t) => {
  const { wayBack, conclusion, all } = await rehearsed(
    t,
    { do: 'stop' },
    { do: { set: { maxMessageSize: 999_999 } }, rollback: { do: { restore: ['maxMessageSize'] }, hand: ['Undo it.'] } },
    { do: { upgrade: 'to' } },
    { do: 'start', after: ['serves', 'acknowledged'] },
  );
  assert.match(String(wayBack?.failure), /reference:new.*maxMessageSize/, all);
  assert.equal(conclusion, 'do not');
});
