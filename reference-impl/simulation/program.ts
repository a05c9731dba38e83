import { parseArgs } from 'node:util';
import { errorText } from '../base/errors.ts';

const progressEveryMs = 10_000;

export interface ScheduleOutcome {
  readonly seed: number;
  /** The violated invariant, or null if all held. */
  readonly violation: string | null;
  readonly atMs: number;
  /** The most recent events of the schedule. */
  readonly notes: readonly string[];
  readonly counts: Readonly<Record<string, number>>;
}

/**
 * A command-line simulation. It runs one seeded sequence of faults (a "schedule") after another, until an invariant is
 * violated.
 */
export interface SimulationProgram {
  /** The command line that starts this simulation. It is printed in the instructions for replaying a seed. */
  readonly command: string;
  readonly usage: string;
  readonly defects: object;
  readonly runSchedule: (seed: number, defect: string | null) => Promise<ScheduleOutcome>;
  /** Formats the coverage counters, summed over all schedules, for the final report. */
  readonly countsText: (counts: ScheduleOutcome['counts']) => string;
}

interface SimulationRun extends Options {
  readonly done: number;
  readonly counts: Readonly<Record<string, number>>;
  /** The schedule that violated an invariant, or null if all held. */
  readonly failed: ScheduleOutcome | null;
  /** The elapsed time and schedules per second, formatted for output. */
  readonly pace: string;
}

interface Options {
  readonly schedules: number;
  /** The first seed. */
  readonly seed: number;
  readonly defect: string | null;
}

/**
 * Runs a simulation from the command line. Exits with 1 on a violation or an undetected injected defect, 3 on a usage
 * error, and 0 otherwise.
 */
export async function runSimulationProgram(program: SimulationProgram): Promise<void> {
  let options: Options | null;
  try {
    options = readOptions(program.defects);
  } catch (thrown) {
    console.error(`${errorText(thrown)}\n${program.usage}`);
    process.exitCode = 3;
    return;
  }
  if (options === null) return console.log(program.usage);
  const run = await simulate(program, options);
  console.log(`${program.countsText(run.counts)}\n\n${resultLines(run, program.command).join('\n')}`);
  process.exitCode = (run.defect === null) === (run.failed === null) ? 0 : 1;
}

/** Parses the command line. Returns null for `--help`. */
function readOptions(defects: object): Options | null {
  const { values } = parseArgs({
    options: {
      schedules: { type: 'string', default: '1000' },
      seed: { type: 'string', default: '1' },
      defect: { type: 'string' },
      help: { type: 'boolean' },
    },
  });
  if (values.help) return null;
  const { defect = null } = values;
  if (defect !== null && !Object.hasOwn(defects, defect)) throw new Error(`There is no defect ${defect}.`);
  return { schedules: positive('schedules', values.schedules), seed: positive('seed', values.seed), defect };
}

function positive(name: string, text: string): number {
  const value = Number(text);
  if (!Number.isSafeInteger(value) || value < 1) throw new Error(`--${name} must be a positive integer.`);
  return value;
}

async function simulate({ runSchedule }: SimulationProgram, options: Options): Promise<SimulationRun> {
  const { schedules, seed, defect } = options;
  const startedMs = performance.now();
  let lastProgressMs = startedMs;
  const pace = (done: number) => {
    const seconds = (performance.now() - startedMs) / 1000;
    return `${seconds.toFixed(1)} s, ${(done / seconds).toFixed(1)} schedules/s`;
  };
  const counts: Record<string, number> = {};
  for (let done = 1; ; done++) {
    const outcome = await runSchedule(seed + done - 1, defect);
    for (const [name, count] of Object.entries(outcome.counts)) counts[name] = (counts[name] ?? 0) + count;
    const failed = outcome.violation === null ? null : outcome;
    if (failed !== null || done === schedules) return { ...options, done, counts, failed, pace: pace(done) };
    if (performance.now() - lastProgressMs < progressEveryMs) continue;
    lastProgressMs = performance.now();
    console.error(`${done} of ${schedules} schedules, ${pace(done)}`);
  }
}

function resultLines(run: SimulationRun, command: string): string[] {
  const { schedules, seed, defect, done, failed, pace } = run;
  const [next, count, first] =
    failed === null ? ['Try further seeds', schedules, seed + done] : ['Replay that schedule', 1, failed.seed];
  return [
    ...(failed === null ? [] : [...failed.notes, '']),
    `Result: ${verdictOf(run)}`,
    `${done} of ${schedules} schedules from seed ${seed}; ${pace}.`,
    'Not tested: Apache RocketMQ; real processes, networks and disks.',
    `Next: ${next}:`,
    `  ${command} -- --schedules ${count} --seed ${first}${defect === null ? '' : ` --defect ${defect}`}`,
  ];
}

function verdictOf({ defect, failed }: SimulationRun): string {
  if (failed === null) return defect === null ? 'All invariants held.' : `The injected defect ${defect} was not found.`;
  const finding = defect === null ? 'An invariant is violated' : `The injected defect ${defect} was found`;
  return `${finding} with seed ${failed.seed}, at ${failed.atMs} ms: ${failed.violation}`;
}
