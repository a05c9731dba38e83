import assert from 'node:assert/strict';
import { cpSync, globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { execa } from 'execa';
import { temporaryFolder } from '../../../../lab/machine/folders.ts';
import { projectRoot } from '../../../../base/paths/project-root.ts';
import { readProfile } from '../../../../lab/settings/profile.ts';
import { createLoadTopic, topic } from '../../../../lab/upgrade/load/load-topic.ts';
import { UpgradeLoad } from '../../../../lab/upgrade/load/upgrade-load.ts';
import { planNames, readPlan, type UpgradePlan } from '../../../../lab/upgrade/plan-file.ts';
import { type Machines, createMachines, startAll } from './machines.fixture.ts';
import { type Misprint, RunbookExecutor } from './operator.fixture.ts';
import type { StandInFactory } from './stand-in.fixture.ts';
import { type StepsFile, stepsFileSchema, stepsFileName } from '../../runbook/steps-file.ts';
import type { MessageCheck } from '../../../../lab/upgrade/load/message-check.ts';

const profile = readProfile('compressed');
const deadline = { deadlineMs: profile.deadlines.online };
const messagesBefore = 20;

/** The folder that `rehearse` writes, relative to the user's files. */
export const printedFolder = '../lab/executed';

export interface UpgradeToExecute {
  /** The folder with the user's files. The test works on a copy. */
  readonly files: string;
  readonly setUp: StandInFactory;
  /** Arguments for `rehearse`, relative to that folder. */
  readonly asked: readonly string[];
  /** The releases before and after the upgrade. Default: those of the reference server. */
  readonly releases?: readonly [from: string, to: string];
  /** Whether masters keep appending after writes are forbidden, because the load includes delayed messages. */
  readonly sendsDelayed?: boolean;
  readonly misprint?: Misprint;
  /** A change of the preparation that stays in the files after the rollback. */
  readonly lastingEdit?: readonly [before: string, after: string];
  /** The test body, which runs while messages are sent and consumed. `printed` is the folder that `rehearse` wrote. */
  readonly work: (operator: RunbookExecutor, machines: Machines, printed: string) => Promise<void>;
}

/**
 * Generates the runbook for the user's files, starts the simulated cluster, and runs `work` under load. Returns the
 * result of the message check.
 */
export async function executeUpgrade(upgrade: UpgradeToExecute): Promise<MessageCheck> {
  const { files, setUp, misprint = (part) => [part], work } = upgrade;
  await using temporary = await temporaryFolder();
  const folder = path.join(temporary.path, 'user');
  const scratch = path.join(temporary.path, 'lab');
  cpSync(files, folder, { recursive: true });
  const printed = await printRunbook(folder, upgrade);
  const runbook = stepsFileSchema.parse(JSON.parse(readFileSync(path.join(printed, stepsFileName), 'utf8')));
  await using machines = await createMachines({ folder, setUp, profile, scratch });
  const { site } = machines;
  await startAll(machines, profile);
  const groups = site.groups(false);
  for (const group of groups) await createLoadTopic(site, group, profile);
  const traffic = { topic, seed: 1, rate: 50, ...(upgrade.sendsDelayed && { plan: planOf(runbook) }) };
  await using load = await UpgradeLoad.start({
    discardedAtMs: new Map(),
    site,
    evidenceFolder: scratch,
    deadline,
    ...traffic,
  });
  await load.awaitFlow(groups, messagesBefore);
  const window = readFileSync(path.join(printed, 'window.md'), 'utf8');
  await work(new RunbookExecutor(runbook, { machines, load, deadline, misprint, window }), machines, printed);
  return await load.checkMessages();
}

/** The number of steps to run, and the processes that those steps upgrade. */
interface Extent {
  readonly steps?: number;
  readonly processes: readonly string[];
}

/**
 * Runs a runbook and then its whole rollback. Asserts that files and releases are back to their original state and that
 * no message was lost.
 * @param part Default: all steps, which upgrade all processes
 */
export async function executeAndRollBack(upgrade: Omit<UpgradeToExecute, 'work'>, part?: Extent): Promise<void> {
  const { lost, violations, skipped, text } = await executeUpgrade({
    ...upgrade,
    async work(operator, machines) {
      const lines = linesOf(machines.folder, upgrade.lastingEdit);
      const versions = versionsOf(machines);
      const steps = operator.steps.slice(0, part?.steps);
      await operator.forward(steps);
      const reached = versionsOf(machines);
      for (const name of part?.processes ?? Object.keys(versions))
        assert.notEqual(reached[name], versions[name], `${name} still runs the old release`);
      await operator.rollBack();
      await operator.cleanUp();
      assert.deepEqual([linesOf(machines.folder), versionsOf(machines)], [lines, versions]);
    },
  });
  assert.deepEqual({ lost, violations, skipped }, { lost: [], violations: [], skipped: 0 }, text);
}

async function printRunbook(folder: string, { asked, releases }: UpgradeToExecute): Promise<string> {
  const printed = path.join(folder, printedFolder);
  const [from, to] = releases ?? ['reference:old', 'reference:new'];
  const options = ['--from', from, '--to', to, '--dry-run', '--name', path.basename(printed)];
  const args = ['--disable-warning=ExperimentalWarning', 'tools/cli/rehearse.ts', ...asked, ...options];
  const { exitCode, all } = await execa(process.execPath, args, {
    cwd: projectRoot,
    reject: false,
    all: true,
    env: { INIT_CWD: folder, SWITCHLAB_OUTPUT: path.dirname(printed) },
  });
  // Exit code 2 means that decisions are open.
  assert.ok(exitCode === 0 || exitCode === 2, all);
  return printed;
}

function planOf({ title }: StepsFile): UpgradePlan {
  const plan = planNames()
    .map(readPlan)
    .find((candidate) => candidate.title === title);
  assert.ok(plan, `no plan has the title "${title}"`);
  return plan;
}

function versionsOf({ standIn }: Machines): Record<string, string> {
  const running = standIn.processes.filter(({ isRunning }) => isRunning);
  return Object.fromEntries(running.map(({ member, program }) => [member.name, program.version]));
}

function linesOf(folder: string, [before, after]: readonly [string, string] = ['', '']): Record<string, string[]> {
  const files = globSync('**/*.{conf,yml,yaml,service}', { cwd: folder });
  const lines = (file: string) =>
    readFileSync(path.join(folder, file), 'utf8').replaceAll(before, after).split('\n').toSorted();
  return Object.fromEntries(files.map((file) => [file, lines(file)]));
}
