// Counts the branches of Apache's replication and election code that the gate's grid of simulated faults executes. For
// usage, see docs/development/gate.md. JaCoCo instruments the jars beforehand, because it cannot read the simulator's
// rewritten classes, which have no stack maps.
import { cpSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { execa } from 'execa';
import { until } from '../../base/waiting/until.ts';
import { buildSimulator } from '../../lab/host/simulated/build.ts';
import { preferMemoryForScratch } from '../../lab/host/simulated/simulator.ts';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { parseOneTarget } from '../../lab/targets/targets.ts';
import { gridCells } from '../../suite/campaign/gate/grid.ts';
import { SimulationRunner } from '../../suite/campaign/simulated/runner.ts';

const release = '5.5.1';
const packages = { store: 'store/ha', broker: 'broker/controller', controller: 'controller' };
const shown =
  /^(AutoSwitchHA\w+|EpochFileCache|GroupTransferService|ReplicasManager|ReplicasInfoManager|DefaultElectPolicy|DefaultBrokerHeartbeatManager|DLedgerController|ControllerManager)\b/;

const [agent, cli, report] = process.argv.slice(2, 5).map((argument) => path.resolve(argument));
if (report === undefined) throw new Error('Usage: coverage.ts AGENT_JAR CLI_JAR REPORT_FOLDER [PART_OF_CELL_NAMES]');
preferMemoryForScratch();
await using folder = await temporaryFolder();
const run = execa({ cwd: folder.path });
const target = parseOneTarget(release);
const jars = path.join(folder.path, 'lib');
await target.prepare();
cpSync(target.jars!, jars, { recursive: true, dereference: true });
for (const [module, name] of Object.entries(packages)) {
  const jar = `lib/rocketmq-${module}-${release}.jar`;
  const classes = `org/apache/rocketmq/${name}`;
  await run('jar', ['xf', jar, classes]);
  await run('java', ['-jar', cli!, 'instrument', classes, '--dest', `counting/${classes}`]);
  await run('jar', ['uf', jar, '-C', 'counting', classes]);
}

const plain = await buildSimulator({ ...target, jars, prepare: () => Promise.resolve() });
const build = {
  ...plain,
  options: [...plain.options, `-javaagent:${agent}=destfile=${folder.path}/counts,sessionid=grid,includes=none`],
};
const setup = { build, issues: [], stop: new AbortController().signal };
await using first = new SimulationRunner(setup);
await using second = new SimulationRunner(setup);
const cells = [...gridCells()].filter(([name]) => name.includes(process.argv[5] ?? '')).values();
await Promise.all(
  [first, second].map(async (runner) => {
    for (const [name, cell] of cells) {
      const judged = await runner.run(cell.scheduleFor(0));
      console.log(`${name}: ${judged.error ?? cell.missedBy!(judged.run!) ?? 'reached'}`);
    }
  }),
);

// Stop the simulators with SIGTERM. JaCoCo writes its counts only when a JVM shuts down normally, and disposing of a
// runner would kill its JVM.
const simulators = async () =>
  (await execa('pgrep', ['-P', String(process.pid), 'java'], { reject: false, lines: true })).stdout;
for (const pid of await simulators()) process.kill(Number(pid));
await until('the simulators have ended', simulators, ({ length }) => length === 0, { deadlineMs: 30_000 });
await run('java', ['-jar', cli!, 'report', 'counts', '--classfiles', 'org', '--html', report, '--csv', 'counts.csv']);
const rows = readFileSync(path.join(folder.path, 'counts.csv'), 'utf8')
  .split('\n')
  .map((line) => line.split(','));
for (const [name, parts] of Map.groupBy(rows, (row) => shown.exec(row[2] ?? '')?.[1])) {
  const [missed, covered] = [5, 6].map((column) => parts.reduce((sum, row) => sum + Number(row[column]), 0));
  if (name !== undefined) console.log(`| \`${name}\` | ${covered} of ${covered! + missed!} |`);
}
