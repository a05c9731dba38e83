import { appendFileSync } from 'node:fs';
import { runCucumber } from '@cucumber/cucumber/api';
import type { Envelope } from '@cucumber/messages';
import { tolerateClosedOutput } from '../../../lab/machine/closed-output.ts';
import { settingsToEnv } from '../../../lab/settings/run-settings.ts';
import { CucumberMessageCollector } from '../../report/messages.ts';
import { PrerequisiteCollector } from '../selection/prerequisites.ts';
import type { RunnerCommand, RunnerMessage } from './runner-messages.ts';
import { nullStream } from './silent.ts';
import { cucumberEnvironment, loadSteps, runConfigurationOf, stepsWithTraits } from './step-library.ts';
import { findUnmatchedSteps } from '../steps/wrong-steps.ts';
import { systemErrorText } from '../../../base/system-errors.ts';

// The runner process. It loads the steps once, then on command checks the step texts of features or runs scenarios in
// worker threads, including retries. The parent closes the IPC channel when the run is over.

tolerateClosedOutput();
const tell = (message: RunnerMessage) => process.send!(message);
const library = await loadSteps();

async function play({
  selected,
  parallel,
  settings,
  env: prepared,
  messages,
}: Extract<RunnerCommand, { do: 'play' }>): Promise<void> {
  const stream = new CucumberMessageCollector();
  const listen = (envelope: Envelope) => {
    // Write synchronously: the run can be killed at any moment, and everything reported so far must be in the file.
    appendFileSync(messages, `${JSON.stringify(envelope)}\n`);
    stream.add(envelope);
    const { testCaseStarted, testStepStarted, testCaseFinished } = envelope;
    if (testCaseStarted) tell({ what: 'begins', scenario: stream.resultOf(testCaseStarted.id) });
    if (testStepStarted) tell({ what: 'step', ...stream.startedStep(testStepStarted) });
    if (testCaseFinished) tell({ what: 'ended', scenario: stream.resultOf(testCaseFinished.testCaseStartedId) });
  };
  // Use a worker thread even without parallelism, because the run's settings are read when a thread loads the steps.
  const configuration = await runConfigurationOf(selected, parallel);
  const env = { ...prepared, ...settingsToEnv(settings) };
  await runCucumber(
    { ...configuration, support: library },
    { ...cucumberEnvironment, env, stdout: nullStream() },
    listen,
  );
  tell({ what: 'played' });
}

async function obey(order: RunnerCommand): Promise<void> {
  if (order.do === 'play') return await play(order);
  if (order.do === 'describe')
    return void tell({
      what: 'described',
      traits: order.scenarios.map((scenario) => stepsWithTraits(scenario, library)),
    });
  const asked = new PrerequisiteCollector();
  const wrong = await findUnmatchedSteps(order.selected, library, (envelope) => asked.add(envelope));
  tell({ what: 'checked', wrong, asked: asked.scenarios });
}

// An uncaught error exits the process. The parent reports the exit to any pending caller.
process.on('uncaughtException', (thrown) => {
  const text = systemErrorText(thrown);
  if (text === null) {
    console.error(thrown);
    process.exit(1);
  }
  process.send!({ what: 'cannot go on', text } satisfies RunnerMessage, () => process.exit(3));
});
process.on('message', (order: RunnerCommand) => void obey(order));
process.once('disconnect', () => process.exit());
