import assert from 'node:assert/strict';
import { appendFileSync, cpSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from '../../../../lab/machine/folders.ts';
import { projectRoot } from '../../../../base/paths/project-root.ts';
import { readProfile } from '../../../../lab/settings/profile.ts';
import { parseOneTarget } from '../../../../lab/targets/targets.ts';
import type { Target } from '../../../../lab/targets/target.ts';
import { readPlan } from '../../../../lab/upgrade/plan-file.ts';
import { expandPlanToScript } from '../../../../lab/upgrade/script/script.ts';
import { assertCommitLogPathKept } from '../../plan/commit-log-path.ts';
import { sampleControllers, sampleServers } from '../../testing/samples.fixture.ts';
import { type DoctorNote, doctorNotes } from './doctor-notes.ts';
import { prepareUserSite } from '../../site/user-site.ts';
import { isConfiguredMaster } from '../../../../lab/cluster/cluster-server.ts';

interface Asked {
  readonly plan: string;
  readonly to: string;
  /** A line appended to every broker's configuration. */
  readonly line?: string;
}

/** Returns a reference target that reports the given release, and so needs no download. */
function targetOf(rocketmq: string): Target {
  return { ...parseOneTarget('reference:new'), rocketmq };
}

async function notesAfter({ plan: name, to, line = '' }: Asked): Promise<DoctorNote[]> {
  await using folder = await temporaryFolder();
  for (const sample of ['production-4.9', 'production'])
    cpSync(path.join(projectRoot, 'configs/samples', sample), path.join(folder.path, sample), { recursive: true });
  for (const group of ['a', 'b', 'c'])
    for (const i of [0, 1])
      appendFileSync(path.join(folder.path, `production-4.9/broker-${group}-${i}.conf`), `${line}\n`);
  const plan = readPlan(name);
  const controllers = plan.start.controller === 'none' ? [] : sampleControllers;
  const servers = sampleServers(['production-4.9', ...controllers], { base: folder.path });
  const upgrade = { servers, plan, from: parseOneTarget('reference:old'), to: targetOf(to) };
  const places = { folder: path.join(folder.path, 'site'), evidenceFolder: folder.path };
  await using userSite = await prepareUserSite({
    ...upgrade,
    ...places,
    profile: readProfile('documented'),
    overrides: {},
  });
  const { site, serverOf } = userSite;
  const masters = new Map(
    site
      .groups(false)
      .map((group) => [group, site.replicas(group).find(({ prepared }) => isConfiguredMaster(prepared.config))!]),
  );
  return doctorNotes({ ...upgrade, members: site.members, script: expandPlanToScript(plan, site, masters), serverOf });
}

const textOf = (notes: readonly DoctorNote[]) => notes.map(({ text }) => text).join('\n');

test('findings for the new release are based on the files as the plan leaves them', async () => {
  const line = 'aclEnable = true\ninSyncReplicas = 1';
  const notes = await notesAfter({ plan: 'fixed-roles-to-users', to: '5.3.3', line });
  const text = textOf(notes);
  assert.match(
    text,
    /^After the upgrade, .*broker-a-0\.conf:5 \(and 2 other lines\): SYNC_MASTER with inSyncReplicas 1\./m,
  );
  // The plan corrects these settings.
  assert.doesNotMatch(text, /slaveReadEnable|aclEnable = true/);
});

test('an error that the files have before the upgrade is reported first', async () => {
  const [first] = await notesAfter({ plan: 'fixed-roles', to: '5.3.3', line: 'fileReservedTime = 24h' });
  assert.deepEqual([first!.when, first!.severity], ['before', 'error']);
  assert.match(first!.text, /^Before the upgrade, .*broker-a-0\.conf:16 \(and 5 other lines\): .*fileReservedTime/);
});

test('settings that the new release still honours are not reported', async () => {
  const text = textOf(
    await notesAfter({ plan: 'fixed-roles', to: '5.1.4', line: 'aclEnable = true\ninSyncReplicas = 1' }),
  );
  assert.match(text, /^After the upgrade, .*SYNC_MASTER with inSyncReplicas 1/m);
  assert.doesNotMatch(text, /aclEnable|known bug/);
});

test('a plan that enters controller mode is checked with the keys that it writes', async () => {
  const text = textOf(await notesAfter({ plan: 'cluster-to-controller-mode', to: '5.5.1' }));
  assert.match(text, /5\.5\.1: A master that loses its last slave keeps acknowledging/);
  assert.doesNotMatch(text, /no allAckInSyncStateSet|does not come online|controllerAddr/);
});

test('a commit log that the new release would not find prevents the rehearsal', () => {
  const servers = sampleServers(['production-4.9']);
  const check = (from: string, plan = 'fixed-roles') =>
    assertCommitLogPathKept(readPlan(plan), { servers, from: parseOneTarget(from), to: parseOneTarget('5.3.3') });
  assert.throws(
    () => check('4.9.3'),
    /broker-a-0\.conf:10 storePathRootDir = .* \(in this file and 5 more\): .*lose every message/,
  );
  check('4.9.4');
  check('4.9.3', 'nameservers-one-by-one');
});
