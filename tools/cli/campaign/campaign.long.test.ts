import assert from 'node:assert/strict';
import { existsSync, globSync, readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { startCommand } from '../../base/command.fixture.ts';
import { until } from '../../base/waiting/until.ts';
import { bundleFolderEnvVariable } from '../../lab/targets/reference-programs.ts';
import { action, fault, recovery, upgrade } from '../../suite/campaign/action.fixture.ts';
import { parseTargets } from '../../lab/targets/targets.ts';
import { enumerateCases } from '../../suite/campaign/enumerations.ts';
import { CampaignJournal } from '../../suite/campaign/journal.ts';
import { runAndRecord } from '../../suite/campaign/run-schedules.fixture.ts';
import type { Schedule } from '../../suite/campaign/schedule.ts';
import { runFolderOf } from '../../suite/conformance/finish.ts';
import { plantedDefects } from '../../suite/planted/planted-defect.ts';
import { buildChangedServer } from '../../suite/planted/source-changes.ts';
import { readScenarioResults } from '../../suite/report/messages.ts';

async function campaignUntil(
  folder: string,
  options: readonly string[],
  isEnough: () => boolean,
): Promise<CampaignJournal> {
  const args = ['tools/cli/switchlab.ts', 'campaign', ...options, '--for', '1h', '--name', path.basename(folder)];
  const campaign = startCommand(args);
  let hasExited = false;
  void campaign.exited.then(() => (hasExited = true));
  try {
    await until('the campaign has enough', () => hasExited || isEnough(), Boolean, {
      deadlineMs: 300_000,
      pollMs: 500,
    });
  } finally {
    campaign.kill('SIGINT');
    await campaign;
  }
  const { exitCode, all } = await campaign;
  assert.equal(exitCode, 130, all);
  return new CampaignJournal(folder);
}

test('an interrupted campaign keeps the schedules that it has finished', async (t) => {
  const folder = runFolderOf(`test-new-campaign-${process.pid}`);
  t.after(() => rmSync(folder, { recursive: true, force: true }));
  const hasFinishedOne = () =>
    globSync(path.join(folder, 'run-*/messages.ndjson'))
      .flatMap(readScenarioResults)
      .some(({ durationMs }) => durationMs > 0);
  const options = ['--seed', '1', '--parallel', '1', '--from', 'reference:new'];
  const { entries } = await campaignUntil(folder, options, hasFinishedOne);
  // The schedule is generated, so its findings are left to the scheduled workflow's campaign.
  assert.equal(entries[0]?.schedule.from, 'reference:new');
});

test('a shard runs only its own cases, and its summary gives their share and the command to resume it', async (t) => {
  const folder = runFolderOf(`test-shard-${process.pid}`);
  t.after(() => rmSync(folder, { recursive: true, force: true }));
  const cases = enumerateCases(parseTargets('reference').new, null);
  const id = 'operations: planned switch, busy';
  const shard = `${cases.findIndex((faultCase) => faultCase.id === id) + 1}/${cases.length}`;
  const { entries } = await campaignUntil(folder, ['--shard', shard, '--parallel', '1'], () =>
    existsSync(path.join(folder, 'played.ndjson')),
  );
  assert.deepEqual(
    entries[0]?.cases?.map((faultCase) => faultCase.id),
    [id],
  );
  assert.match(
    readFileSync(path.join(folder, 'outcome.txt'), 'utf8'),
    new RegExp(`operations: 1 of 1[^]*--shard ${shard}`),
  );
});

test('--fixes is refused for a target that has none', async () => {
  const { exitCode, stderr } = await startCommand(['tools/cli/switchlab.ts', 'campaign', '--fixes']);
  assert.equal(exitCode, 3);
  assert.match(stderr, /No fix applies/);
});

test('an upgrade between faults has no findings', async (t) => {
  const schedule: Schedule = {
    group: 'a group under one controller',
    settings: { allAckInSyncStateSet: 'true' },
    from: 'reference:new',
    actions: [
      upgrade('every controller'),
      upgrade('every slave'),
      action(fault('the master', 'killed'), '50 more messages are acknowledged'),
      upgrade('the old master'),
    ],
  };
  const { run, journal } = await runAndRecord(t, schedule);
  assert.deepEqual([run.scenario.verdict, journal.findings], ['pass', []]);
});

const twoFailovers: Schedule = {
  group: 'a group under one controller',
  settings: { allAckInSyncStateSet: 'true' },
  actions: [
    fault('the master', 'killed'),
    action(recovery('the old master'), 'another replica is elected'),
    action(fault('the new master', 'killed'), 'a replica joins the SyncStateSet'),
  ],
};

test('a resumed campaign reproduces a planted defect, and writes a scenario and a report for it', async (t) => {
  const [defect] = plantedDefects(['second-failover-never-comes']);
  process.env[bundleFolderEnvVariable] = await buildChangedServer(defect!);
  const { folder, findings } = (await runAndRecord(t, twoFailovers)).journal;
  assert.equal(findings.length, 1);
  const isReproduced = () => {
    const [finding] = JSON.parse(readFileSync(path.join(folder, 'findings.json'), 'utf8')) as [{ shown: number }];
    return finding.shown > 2;
  };
  await campaignUntil(folder, ['--parallel', '1'], isReproduced);
  for (const file of ['scenario.feature', 'report.md'])
    assert.ok(existsSync(path.join(folder, findings[0]!.folder, file)), file);
});
