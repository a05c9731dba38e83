import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { test } from 'node:test';
import { scenarioLocationKey } from '../../../lab/settings/endings.ts';
import { CucumberMessageCollector } from '../../report/messages.ts';
import { cucumberPathsOf } from '../../report/scenarios/scenario-ids.ts';
import { runCucumber } from '@cucumber/cucumber/api';
import { guideScenariosToRunFirst, planScenarios, selectScenarios } from '../selection/select-scenarios.ts';
import { nullStream } from './silent.ts';
import { cucumberEnvironment, runConfigurationOf } from './step-library.ts';
import { startCommand } from '../../../base/command.fixture.ts';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { isGuideSection, statementSections } from '../../report/statements/sections.ts';

test("a whole run begins with the guide's scenarios, although they share their files with others", async () => {
  const planned = planScenarios(await selectScenarios(['features'], null), null, 'compressed');
  const guide = planned.filter(({ tags }) => tags.includes('@guide'));
  const configuration = await runConfigurationOf({
    paths: cucumberPathsOf(planned),
    first: guideScenariosToRunFirst(planned).map(scenarioLocationKey),
  });
  // The order does not depend on the steps, and the real ones need the settings of a run.
  const dryRun = {
    ...configuration,
    runtime: { ...configuration.runtime, dryRun: true },
    support: { ...configuration.support, importPaths: [`${import.meta.dirname}/../fixture/wrong.steps.ts`] },
  };
  const stream = new CucumberMessageCollector();
  const started: string[] = [];
  await runCucumber(dryRun, { ...cucumberEnvironment, stdout: nullStream() }, (envelope) => {
    stream.add(envelope);
    if (envelope.testCaseStarted) started.push(scenarioLocationKey(stream.resultOf(envelope.testCaseStarted.id)));
  });
  assert.equal(started.length, planned.length);
  assert.deepEqual(new Set(started.slice(0, guide.length)), new Set(guide.map(scenarioLocationKey)));
  assert.deepEqual([guideScenariosToRunFirst(guide), guideScenariosToRunFirst(planned.slice(0, 50))], [[], []]);
});

test("the guide's verdict is printed before the other scenarios end", async () => {
  await using folder = await temporaryFolder();
  const tags = statementSections()
    .filter(isGuideSection)
    .flatMap(({ statements }) => statements.map(({ id }) => `@${id}`));
  const step = 'Given brokers that wait for every in-sync replica';
  const feature = `${folder.path}/own.feature`;
  writeFileSync(
    feature,
    ['Feature: F', 'Scenario: other', step, `@guide ${tags.join(' ')}`, 'Scenario: guide', step].join('\n'),
  );
  const args = ['tools/cli/conformance.ts', feature, '--parallel', '1', '--verbose', '--no-confirm'];
  const { all } = await startCommand(args, {
    env: { SWITCHLAB_OUTPUT: `${folder.path}/out` },
    expectsInconclusive: true,
  });
  assert.match(all, /F › guide .*\n\nThe deployment guide has \d+ statements[^]*F › other /);
});
