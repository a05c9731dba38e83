// The worker thread of a `SimulationRunner`. It replies to each schedule or scenario with the result and trace, or with
// the text of the simulator's error. A null message ends the thread.
import { on } from 'node:events';
import { parentPort, workerData } from 'node:worker_threads';
import type { SimulatorBuild } from '../../../lab/host/simulated/build.ts';
import { Simulator, SimulatorError } from '../../../lab/host/simulated/simulator.ts';
import { simulate } from './simulate.ts';
import type { SimulatedSchedule } from './vocabulary.ts';
import type { SimulatedScenarioRequest } from './simulate-scenario.ts';

const port = parentPort!;
const simulator = await Simulator.start(workerData as SimulatorBuild);

async function answer(order: SimulatedSchedule | SimulatedScenarioRequest): Promise<void> {
  // Reset the trace, because a scenario can end before it starts a simulation.
  simulator.lastTrace = { digest: '', executed: '' };
  // Import the scenario runner only when it is needed, so that a search, which runs no scenario, does not load
  // Cucumber.
  const run =
    'place' in order
      ? (await import('./simulate-scenario.ts')).simulateScenario(simulator, order)
      : simulate(simulator, order);
  const result = await run.catch((thrown: unknown) => {
    if (thrown instanceof SimulatorError) return thrown.message;
    throw thrown;
  });
  port.postMessage(typeof result === 'string' ? result : { ...result, trace: simulator.lastTrace });
}

for await (const [order] of on(port, 'message')) {
  if (order === null) break;
  void answer(order as SimulatedSchedule | SimulatedScenarioRequest);
}
await simulator[Symbol.asyncDispose]();
process.exit();
