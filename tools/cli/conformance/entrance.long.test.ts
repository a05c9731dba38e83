// The commands that a newcomer types first.
import assert from 'node:assert/strict';
import { globSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { execa } from 'execa';
import { startProgram } from '../../base/command.fixture.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { bundleFolderEnvVariable } from '../../lab/targets/reference-programs.ts';
import { harmfulServers } from '../../suite/planted/harms/defects.fixture.ts';
import { buildChangedServer } from '../../suite/planted/source-changes.ts';

test('npm start prints the compatibility table, a line for each other behaviour, and the report', async () => {
  await using output = await temporaryFolder();
  const { exitCode, stdout, all } = await startProgram('npm', ['start'], { env: { SWITCHLAB_OUTPUT: output.path } });
  assert.equal(exitCode, 0, all);
  assert.match(stdout, /new NameServer, embedded controller/i);
  assert.equal(stdout.match(/^PASSED {2}(Upgrade from|Unclean election|syncFromLastFile|asyncLearner)/gm)?.length, 5);
  assert.match(stdout, /^Report: .*report\.html$/m);
});

const failover = `Feature: Failover
  Scenario: no step checks the messages
    Given brokers that wait for every in-sync replica
    And a group under one controller, with traffic
    When the master is killed
    Then another replica becomes master and accepts writes
`;

test("Cucumber's own command runs a feature, and its final audit notices a lost message", async () => {
  await using output = await temporaryFolder();
  const feature = path.join(output.path, 'failover.feature');
  writeFileSync(feature, failover);
  const run = (env: Readonly<Record<string, string>>) =>
    execa('npx', ['cucumber-js', feature], {
      cwd: projectRoot,
      env: { ...env, SWITCHLAB_OUTPUT: path.join(output.path, 'results') },
      reject: false,
      all: true,
    });

  const healthy = await run({});
  assert.equal(healthy.exitCode, 0, healthy.all);
  const [timeline] = globSync(path.join(output.path, 'results/**/timeline.ndjson'));
  assert.match(readFileSync(timeline!, 'utf8'), /killed.*namesrv-0|namesrv-0.*killed/, 'the ending did not run');

  const losing = harmfulServers().find(({ name }) => name === 'a message is lost')!;
  const harmed = await run({ [bundleFolderEnvVariable]: await buildChangedServer(losing) });
  assert.equal(harmed.exitCode, 1, harmed.all);
  assert.match(harmed.all, /acknowledged/);
});

test("npm run coverage writes c8's page, on which a failover has executed the controller's elections", async () => {
  await using output = await temporaryFolder();
  const args = ['run', 'coverage', '--', 'single-controller-failover', '--no-endings'];
  const { exitCode, stdout, all } = await startProgram('npm', args, { env: { SWITCHLAB_OUTPUT: output.path } });
  assert.equal(exitCode, 0, all);
  const index = path.join(projectRoot, /^Coverage: (.*)$/m.exec(stdout)![1]!);
  const page = readFileSync(path.join(path.dirname(index), 'controller/elections.ts.html'), 'utf8');
  const functionsPercent = Number(/([\d.]+)% <\/span>\s*<span class="quiet">Functions/.exec(page)![1]);
  assert.ok(functionsPercent > 50, `${functionsPercent} %`);
});
