import { AfterAll } from '@cucumber/cucumber';
import { SimulatedHost } from '../../tools/lab/host/simulated/simulated-host.ts';
import { buildSimulator } from '../../tools/lab/host/simulated/build.ts';
import { threadSimulatorState, Simulator, tuneBuildForDuration } from '../../tools/lab/host/simulated/simulator.ts';
import type { Target } from '../../tools/lab/targets/target.ts';
import type { RunSettings } from '../../tools/lab/settings/run-settings.ts';

/**
 * The simulator's JVM, which all scenarios of a Cucumber worker share. It gets faster as it compiles the servers' code.
 */
let simulator: Simulator | undefined;

export async function beginSimulation(
  target: Target,
  { seed, workerSeconds = 0 }: RunSettings,
): Promise<SimulatedHost> {
  if (threadSimulatorState.simulator !== undefined) return new SimulatedHost(threadSimulatorState.simulator, seed);
  simulator ??= await Simulator.start(tuneBuildForDuration(workerSeconds, await buildSimulator(target)));
  return new SimulatedHost(simulator, seed);
}

export async function endSimulation(host: SimulatedHost): Promise<void> {
  await host[Symbol.asyncDispose]();
  threadSimulatorState.failure = host.simulation.failure;
  if (threadSimulatorState.failure !== undefined) await stopSimulator();
}

async function stopSimulator(): Promise<void> {
  await simulator?.[Symbol.asyncDispose]();
  simulator = undefined;
}

AfterAll(stopSimulator);
