// Entry point of `npm run simulate:replication`.
import { runSimulationProgram } from '../program.ts';
import { type ReplicaDefectName, replicaDefects } from './defects.ts';
import { runSchedule } from './simulation.ts';

const usage = `usage: npm run simulate:replication -- [--schedules <count>] [--seed <first>] [--defect <name>]
  Runs replica sets under seeded faults and stops at the first schedule that violates an invariant.
  --schedules <count>  number of seeds, default 1000
  --seed <first>       the first seed, default 1
  --defect <name>      injects a defect: ${Object.keys(replicaDefects).join(', ')}
  --help               prints this text
Exit codes: 0 all schedules passed, or the defect was found; 1 otherwise; 3 usage.`;

await runSimulationProgram({
  command: 'npm run simulate:replication',
  usage,
  defects: replicaDefects,
  runSchedule: (seed, defect) => runSchedule(seed, defect as ReplicaDefectName | null),
  countsText(counts) {
    const spaced = (name: string) => name.replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);
    return Object.entries(counts)
      .map(([name, count]) => `${count} ${spaced(name)}`)
      .join(', ');
  },
});
