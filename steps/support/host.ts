import { AfterAll } from '@cucumber/cucumber';
import { SimulatedHost } from '../../tools/lab/host/simulated/simulated-host.ts';
import { buildSimulator } from '../../tools/lab/host/simulated/build.ts';
import { ofThread, Simulator, tunedFor } from '../../tools/lab/host/simulated/simulator.ts';
import type { Target } from '../../tools/lab/targets/target.ts';
import type { RunSettings } from '../../tools/lab/settings/run-settings.ts';

/** The scenarios of a worker share one JVM, which gets faster as it compiles the servers' code. */
let simulator: Simulator | undefined;

export async function beginSimulation(
  target: Target,
  { seed, workerSeconds = 0 }: RunSettings,
): Promise<SimulatedHost> {
  if (ofThread.simulator !== undefined) return new SimulatedHost(ofThread.simulator, seed);
  simulator ??= await Simulator.start(tunedFor(workerSeconds, await buildSimulator(target)));
  return new SimulatedHost(simulator, seed);
}

export async function endSimulation(host: SimulatedHost): Promise<void> {
  await host[Symbol.asyncDispose]();
  ofThread.failure = host.simulation.failure;
  if (ofThread.failure !== undefined) await stopSimulator();
}

async function stopSimulator(): Promise<void> {
  await simulator?.[Symbol.asyncDispose]();
  simulator = undefined;
}

AfterAll(stopSimulator);
