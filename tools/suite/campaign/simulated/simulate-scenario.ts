import { ofThread, type Simulator } from '../../../lab/host/simulated/simulator.ts';
import { type RunSettings, type ScenarioSettings, settingsToEnv } from '../../../lab/settings/run-settings.ts';
import { runCucumber } from '../../conformance/runner/cucumber.ts';
import { nullStream } from '../../conformance/runner/silent.ts';
import { cucumberEnvironment, loadSteps, runConfigurationOf } from '../../conformance/runner/step-library.ts';
import { MessageStream } from '../../report/messages.ts';
import { type ScenarioResult, siftedMediaType } from '../../report/types.ts';
import type { ExplainedViolation } from '../../../lab/audit/known-findings.ts';

export interface ScenarioOrder {
  /** As `file:line`. */
  readonly place: string;
  /** Only the `ScenarioSettings` may differ between the orders of a thread. */
  readonly settings: RunSettings;
}

export interface ScenarioRun {
  /** Known issues are not applied yet. */
  readonly result: ScenarioResult;
  readonly explainedViolations: readonly ExplainedViolation[];
}

/** Runs one scenario in this thread, which saves the start of a runner and a JVM. Throws `SimulatorError`. */
export async function simulateScenario(simulator: Simulator, { place, settings }: ScenarioOrder): Promise<ScenarioRun> {
  Object.assign(process.env, settingsToEnv(settings));
  ofThread.simulator = simulator;
  const { seed, runFolder, endings } = settings;
  const configuration = await runConfigurationOf({ paths: [place] });
  const worldParameters = {
    seed,
    runFolder,
    endings,
  } satisfies ScenarioSettings as unknown as typeof configuration.runtime.worldParameters;
  const stream = new MessageStream();
  let result: ScenarioResult | undefined;
  let explainedViolations: ExplainedViolation[] = [];
  await runCucumber(
    { ...configuration, runtime: { ...configuration.runtime, worldParameters }, support: await loadSteps() },
    { ...cucumberEnvironment, stdout: nullStream() },
    (envelope) => {
      stream.add(envelope);
      if (envelope.attachment?.mediaType === siftedMediaType)
        explainedViolations = JSON.parse(envelope.attachment.body) as ExplainedViolation[];
      if (envelope.testCaseFinished) result = stream.resultOf(envelope.testCaseFinished.testCaseStartedId);
    },
  );
  if (ofThread.failure !== undefined) throw ofThread.failure;
  return { result: { ...result!, savesChecks: true }, explainedViolations };
}
