// Entry point of `npm run simulate`.
import { runSimulationProgram } from '../program.ts';
import { coverageCounterLabels } from './counts.ts';
import { type ControllerDefectName, controllerDefects } from './defects.ts';
import { runSchedule } from './simulation.ts';

const usage = `usage: npm run simulate -- [--schedules <n>] [--seed <first>] [--defect <name>]
  Runs groups of controllers, with their brokers, under seeded faults and
  stops at the first schedule that violates an invariant. The controller code is
  real; network, disks and time are simulated. A seed reproduces its schedule.
  --schedules <n>      number of seeds, default 1000
  --seed <first>       the first seed, default 1
  --defect <name>      injects a defect that the simulation must find:
                       ${Object.keys(controllerDefects).join('\n                       ')}
  --help               prints this text
Exit codes: 0 all invariants held, or the injected defect was found,
1 otherwise, 3 usage error.`;

await runSimulationProgram({
  command: 'npm run simulate',
  usage,
  defects: controllerDefects,
  runSchedule: (seed, defect) => runSchedule(seed, defect as ControllerDefectName | null),
  countsText: (counts) =>
    Object.entries(coverageCounterLabels)
      .map(([name, text]) => `${String(counts[name]).padStart(12)}  ${text}`)
      .join('\n'),
});
