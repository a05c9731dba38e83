// The worker thread of a `Runner`. It answers each schedule with its run, or with the text of the simulator's error. Null ends it.
import { on } from 'node:events';
import { parentPort, workerData } from 'node:worker_threads';
import type { SimulatorBuild } from '../../../lab/host/simulated/build.ts';
import { Simulator, SimulatorError } from '../../../lab/host/simulated/simulator.ts';
import { simulate } from './simulate.ts';
import type { SimulatedSchedule } from './vocabulary.ts';

const port = parentPort!;
const simulator = await Simulator.start(workerData as SimulatorBuild);

async function answer(schedule: SimulatedSchedule): Promise<void> {
  const result = await simulate(simulator, schedule).catch((thrown: unknown) => {
    if (thrown instanceof SimulatorError) return thrown.message;
    throw thrown;
  });
  port.postMessage(result);
}

for await (const [schedule] of on(port, 'message')) {
  if (schedule === null) break;
  void answer(schedule as SimulatedSchedule);
}
await simulator[Symbol.asyncDispose]();
process.exit();
