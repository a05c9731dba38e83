import { threadSimulatorState, type Simulator } from '../../../lab/host/simulated/simulator.ts';
import { type RunSettings, type ScenarioSettings, settingsToEnv } from '../../../lab/settings/run-settings.ts';
import { runCucumber } from '@cucumber/cucumber/api';
import { nullStream } from '../../conformance/runner/silent.ts';
import { cucumberEnvironment, loadSteps, runConfigurationOf } from '../../conformance/runner/step-library.ts';
import { CucumberMessageCollector } from '../../report/messages.ts';
import { type ScenarioResult, explainedViolationsMediaType } from '../../report/types.ts';
import type { ExplainedViolation } from '../../../lab/audit/known-findings.ts';

export interface SimulatedScenarioRequest {
  /** The scenario's location, as `file:line`. */
  readonly place: string;
  /** The settings of the run. Requests to the same thread may differ only in the fields of `ScenarioSettings`. */
  readonly settings: RunSettings;
}

export interface ScenarioRun {
  /** The scenario's result, before known issues are applied. */
  readonly result: ScenarioResult;
  readonly explainedViolations: readonly ExplainedViolation[];
}

/** Runs one scenario in this thread, which avoids starting a new runner and JVM. Throws `SimulatorError`. */
export async function simulateScenario(
  simulator: Simulator,
  { place, settings }: SimulatedScenarioRequest,
): Promise<ScenarioRun> {
  Object.assign(process.env, settingsToEnv(settings));
  threadSimulatorState.simulator = simulator;
  const { seed, runFolder, endings } = settings;
  const configuration = await runConfigurationOf({ paths: [place] });
  const worldParameters = {
    seed,
    runFolder,
    endings,
  } satisfies ScenarioSettings as unknown as typeof configuration.runtime.worldParameters;
  const stream = new CucumberMessageCollector();
  let result: ScenarioResult | undefined;
  let explainedViolations: ExplainedViolation[] = [];
  await runCucumber(
    { ...configuration, runtime: { ...configuration.runtime, worldParameters }, support: await loadSteps() },
    { ...cucumberEnvironment, stdout: nullStream() },
    (envelope) => {
      stream.add(envelope);
      if (envelope.attachment?.mediaType === explainedViolationsMediaType)
        explainedViolations = JSON.parse(envelope.attachment.body) as ExplainedViolation[];
      if (envelope.testCaseFinished) result = stream.resultOf(envelope.testCaseFinished.testCaseStartedId);
    },
  );
  if (threadSimulatorState.failure !== undefined) throw threadSimulatorState.failure;
  return { result: { ...result!, savesChecks: true }, explainedViolations };
}
