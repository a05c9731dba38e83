import assert from 'node:assert/strict';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { describe, test } from 'node:test';
import { startCommand } from '../../base/command.fixture.ts';
import { samplePath } from '../../base/paths/user-folder.ts';
import { until } from '../../base/waiting/until.ts';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { buildSimulator } from '../../lab/host/simulated/build.ts';
import { skipWithoutSimulator } from '../../lab/host/simulated/simulator.fixture.ts';
import { parseOneTarget } from '../../lab/targets/targets.ts';
import { simulatedIssues } from '../../model/known-issues/simulated-issues.ts';
import { lastingFaultMs, configFoldersByMode } from '../../model/known-issues/simulations.ts';
import { isFault } from '../../suite/campaign/action.ts';
import { CampaignJournal } from '../../suite/campaign/journal.ts';
import { SimulationRunner } from '../../suite/campaign/simulated/runner.ts';
import { loneMaster } from '../../suite/campaign/simulated/schedule.fixture.ts';
import { shrinkFinding } from '../../suite/campaign/simulated/shrink-finding.ts';
import { compareSchedule } from '../../suite/campaign/gate/compare-schedule.ts';

const campaign = (output: string, ...args: string[]) =>
  startCommand(['tools/cli/switchlab.ts', 'campaign', '--simulated', '--target', '5.5.1', '--output', output, ...args]);

describe('campaign --simulated', { skip: await skipWithoutSimulator() }, () => {
  test('a known loss fails, is a violation if the list lacks it, and is removed by its patch', async () => {
    await using folder = await temporaryFolder();
    const schedule = `${folder.path}/schedule.json`;
    const expected = `${folder.path}/known-failing.txt`;
    writeFileSync(schedule, JSON.stringify(loneMaster));
    writeFileSync(expected, '');
    for (const [args, code, text] of [
      [[], 1, /^Result: Failed by known issues .*lone-master-acknowledges/m],
      [
        ['--known-failing', expected],
        1,
        /is disconnected[^]*^Result: Seen in simulation: no-acknowledged-loss[^]*scenario\.feature/m,
      ],
      [['--fixes', 'patches'], 0, /^Result: Every check passed/m],
    ] as const) {
      const { exitCode, stdout, all } = await campaign(`${folder.path}/out`, '--replay', schedule, ...args);
      assert.equal(exitCode, code, all);
      assert.match(stdout, text);
    }
  });

  test("a search with a user's files keeps its results when it is interrupted, and a seed of it replays", async () => {
    await using folder = await temporaryFolder();
    const confArguments = ['--conf', samplePath('production'), '--profile', 'tuned', '--name', 'own'];
    const search = campaign(
      folder.path,
      ...confArguments,
      '--shard',
      '2/2',
      '--parallel',
      '1',
      '--fail-on',
      'new',
      '--for',
      '5m',
    );
    await until('a cluster is done', () => existsSync(`${folder.path}/own/played.ndjson`), Boolean, {
      deadlineMs: 200_000,
    }).finally(() => search.kill('SIGINT'));
    assert.equal((await search).exitCode, 130);
    const [{ schedule, simulated } = assert.fail()] = new CampaignJournal(`${folder.path}/own`).entries;
    assert.match(schedule.group, /under three controllers/);
    await campaign(folder.path, ...confArguments, '--replay', String(schedule.seed));
    assert.match(readFileSync(`${folder.path}/own/replay-${simulated!.digest}/story.txt`, 'utf8'), /profile tuned/);
    assert.equal((await campaign(folder.path, '--name', 'own', '--fixes', 'patches')).exitCode, 3);
  });

  test('with single faults, a master with a fixed role stops writes for as long as it is down', async () => {
    await using folder = await temporaryFolder();
    const confArguments = [
      '--conf',
      configFoldersByMode['fixed roles'],
      '--name',
      'own',
      '--parallel',
      '1',
      '--for',
      '1s',
    ];
    const { stdout } = await campaign(folder.path, ...confArguments, '--faults', 'single');
    assert.match(stdout, /Writes stopped[^]*--faults single/);
    const { stops = [] } = new CampaignJournal(`${folder.path}/own`).entries[0]!.simulated!;
    const outages = stops.filter(([round]) => /^master (killed|terminated|power-loss|paused)$/.test(round));
    assert.ok(outages.length > 0 && outages.every(([, ms]) => ms! > lastingFaultMs - 1_000), String(stops));
    assert.equal((await campaign(folder.path, ...confArguments, '--faults', 'ordinary')).exitCode, 3);
  });

  test('a known loss is new unless the baseline has it too', async (t) => {
    await using folder = await temporaryFolder();
    const runnerOf = async (release: string) =>
      new SimulationRunner({
        build: await buildSimulator(parseOneTarget(release)),
        issues: simulatedIssues(),
        stop: t.signal,
      });
    await using build = await runnerOf('5.5.1');
    await using other = await runnerOf('5.3.3');
    const runWith = (seed: number) => build.run({ ...loneMaster, seed, actions: loneMaster.actions.slice(-2) });
    // One disconnection loses messages with most seeds, and any change of the traffic changes which.
    let known = await runWith(1);
    for (let seed = 2; seed <= 5 && known.verdict === 'pass'; seed++) known = await runWith(seed);
    const worseThan = async (baseline: SimulationRunner) =>
      (
        await compareSchedule(
          known,
          { build, baseline },
          { replay: String, confirm: String },
          { level: 0.01, folder: folder.path },
        )
      ).worse.map(({ symptom }) => symptom);
    assert.equal(known.verdict, 'deviates');
    assert.deepEqual(await worseThan(build), []);
    assert.ok((await worseThan(other)).includes('no-acknowledged-loss'));
  });

  test('a finding shrinks to the fault that causes it, and every rerun is recorded', async (t) => {
    await using folder = await temporaryFolder();
    await using runner = new SimulationRunner({
      build: await buildSimulator(parseOneTarget('apache:5.5.1')),
      issues: [],
      stop: t.signal,
    });
    const { text: cause, key } = (await runner.run(loneMaster)).cause!;
    const finding = {
      cause,
      key,
      check: null,
      schedule: loneMaster,
      shown: 0,
      plays: 0,
      isExamined: false,
      evidence: 'one',
      folder: 'one',
    };
    await shrinkFinding(finding, {
      journal: new CampaignJournal(folder.path),
      runner,
      commands: { replay: String, confirm: String },
    });
    const { findings, reruns } = new CampaignJournal(folder.path);
    assert.deepEqual(findings[0]!.schedule.actions.filter(isFault), [loneMaster.actions[2]]);
    assert.deepEqual(new Set(reruns.map(({ isSame }) => isSame)), new Set([true, false]));
    assert.match(readFileSync(`${folder.path}/one/scenario.feature`, 'utf8'), /When the master is disconnected/);
  });
});
