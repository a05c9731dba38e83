import { execa } from 'execa';
import path from 'node:path';
import { errorText } from '../../../../../reference-impl/base/errors.ts';
import { type Deadline, until } from '../../../../base/waiting/until.ts';
import type { Condition } from '../../../../lab/upgrade/conditions/condition.ts';
import { checkCondition } from '../../../../lab/upgrade/conditions/conditions.ts';
import type { SiteMember } from '../../../../lab/upgrade/site.ts';
import { waitUntilConditionHolds } from '../../../../lab/upgrade/conditions/until-holds.ts';
import type { UpgradeLoad } from '../../../../lab/upgrade/load/upgrade-load.ts';
import { Editor } from './edits.fixture.ts';
import type { Machines } from './machines.fixture.ts';
import { StepCheck } from './step-check.fixture.ts';
import type { StandInServerProcess } from './user-process.fixture.ts';
import type { CommandPart, Instruction, InstructionPart } from '../../../../lab/upgrade/instructions/instruction.ts';
import type { StepsFile } from '../../runbook/steps-file.ts';
import { isTaskNeeded } from '../../../../lab/upgrade/run/group-record.ts';
import { inTaskOrder } from '../../../../lab/upgrade/script/rollback-task.ts';

type Step = StepsFile['steps'][number];

/** Alters a part of the instructions before it is executed, to simulate a faulty runbook. */
export type Misprint = (part: InstructionPart) => InstructionPart[];

interface ExecutorOptions {
  readonly machines: Machines;
  readonly load: UpgradeLoad;
  readonly deadline: Deadline;
  readonly misprint: Misprint;
  /** The text of `window.md`, which has the commands of the checks. */
  readonly window: string;
}

/** What is typed at one go, and where that leaves the upgrade. */
interface Turn {
  readonly title: string;
  readonly hand: readonly Instruction[];
  /** Absent for work outside the numbered steps, which must stop no server. */
  readonly step?: Step;
  readonly before?: readonly Condition[];
  readonly after?: readonly Condition[];
  /** Whether it starts the servers of the step. */
  readonly starts?: boolean;
  /** The number of steps that are done afterwards. Default: as many as before. */
  readonly done?: number;
}

/** Simulates the person who executes the instructions of `steps.json`, part by part. */
export class RunbookExecutor {
  readonly steps: readonly Step[];
  readonly #runbook: StepsFile;
  readonly #machines: Machines;
  readonly #editor: Editor;
  readonly #load: UpgradeLoad;
  readonly #deadline: Deadline;
  readonly #misprint: Misprint;
  readonly #window: string;
  readonly #check: StepCheck;
  /** The steps that the test runs. */
  #chosen: readonly Step[];
  #done = 0;

  constructor(runbook: StepsFile, { machines, load, deadline, misprint, window }: ExecutorOptions) {
    this.steps = runbook.steps;
    this.#chosen = runbook.steps;
    this.#runbook = runbook;
    this.#machines = machines;
    this.#load = load;
    this.#deadline = deadline;
    this.#misprint = misprint;
    this.#window = window;
    this.#editor = new Editor(machines.folder);
    this.#check = new StepCheck(runbook, machines);
  }

  async prepare(): Promise<void> {
    await this.#take({ title: 'Preparation', hand: this.#runbook.preparation ?? [] });
  }

  async forward(steps = this.steps): Promise<void> {
    this.#chosen = steps;
    await this.prepare();
    for (const [i, step] of steps.entries()) {
      const { number, hand, after, condition, verb } = step;
      const before = [...step.before, ...(condition === null ? [] : [condition])];
      await this.#take({ title: `Step ${number}`, hand, step, before, after, starts: verb === 'start', done: i + 1 });
      if (after.includes('stopped')) await this.#runExitChecks(number);
    }
  }

  /** Rolls back the steps that `forward` has run. */
  async rollBack(): Promise<void> {
    await this.#take({ title: 'Before the rollback', hand: this.#runbook.beforeRollback ?? [] });
    for (const [done, step] of [...this.#chosen.entries()].toReversed()) {
      const { hand = [], before = [], after = [] } = step.back ?? {};
      const title = `Rollback of step ${step.number}`;
      for (const task of inTaskOrder(step.back?.tasks ?? [], null))
        if (task === null) await this.#take({ title, hand, step, before, after, starts: step.verb === 'stop', done });
        else {
          const [master] = this.#membersOf({ ...step, servers: [task.master] });
          if (!(await isTaskNeeded(this.#machines.site, task.onlyIf, master!, this.#deadline))) continue;
          await this.#take({
            ...task,
            step: { ...step, servers: task.servers },
            after: task.after.concat(task.condition ?? []),
          });
        }
    }
  }

  async cleanUp(): Promise<void> {
    await this.#take({ title: 'Cleanup', hand: this.#runbook.cleanup ?? [] });
  }

  async waitFor(number: number, conditions: readonly Condition[]): Promise<void> {
    await this.#wait(conditions, this.#membersOf(this.steps[number - 1]!));
  }

  async execute(hand: readonly Instruction[]): Promise<void> {
    const typed = hand.map(({ host, parts }) => ({ host, parts: parts.flatMap(this.#misprint) }));
    await execute(typed, this.#machines, this.#editor);
  }

  async #runExitChecks(number: number): Promise<void> {
    const { standIn } = this.#machines;
    if (standIn.runCheck === undefined) return;
    const entry = this.#window.split('\n#### ').find((text) => text.startsWith(`Step ${number}. `));
    const checks = entry?.match(/^.*"FAIL", "stopped".*$/gm) ?? [];
    if (checks.length === 0) throw new Error(`Step ${number} has no command that checks the exit.`);
    for (const line of checks)
      await until(`step ${number} passes ${line}`, () => standIn.runCheck!(line), Boolean, this.#deadline);
  }

  async #take(turn: Turn): Promise<void> {
    const { standIn } = this.#machines;
    try {
      await this.#typeAndCheck(turn);
      if (standIn.failure) throw standIn.failure;
    } catch (thrown) {
      // A failure of the platform is the cause of whatever command or wait failed with it.
      throw new Error(`${turn.title}: ${errorText(standIn.failure ?? thrown)}`, { cause: thrown });
    }
  }

  async #typeAndCheck({ hand, step, before = [], after = [], starts, done = this.#done }: Turn): Promise<void> {
    const { processes } = this.#machines.standIn;
    const members = step === undefined ? [] : this.#membersOf(step);
    await this.#wait(before, members);
    const running = new Map(
      processes.filter(({ isRunning }) => isRunning).map((otherProcess) => [otherProcess.member, otherProcess.pid]),
    );
    const hasEnded = ({ member, pid, isRunning }: StandInServerProcess) =>
      running.has(member) && (!isRunning || running.get(member) !== pid);
    const selected = processes.filter(({ member }) => members.includes(member));
    await this.execute(hand);
    // A pod of a StatefulSet may be running again before any poll has seen it stopped.
    if (after.includes('stopped')) {
      const left = () =>
        selected.filter((candidate) => candidate.isRunning && !hasEnded(candidate)).map(({ member }) => member.name);
      await until('the servers have stopped', left, (names) => names.length === 0, this.#deadline);
    }
    await this.#wait(
      after.filter((condition) => condition !== 'stopped'),
      members,
    );
    const bystander = processes.find((process) => !selected.includes(process) && hasEnded(process));
    if (bystander !== undefined) throw new Error(`${bystander.member.name} was stopped, but is not part of the step.`);
    this.#done = done;
    await this.#check.assertAfter(this.#chosen, done, starts ? selected : []);
  }

  async #wait(conditions: readonly Condition[], members: readonly SiteMember[]): Promise<void> {
    const { site } = this.#machines;
    const groupNames = [...new Set(members.flatMap(({ group }) => group ?? []))];
    const groups = groupNames.length > 0 ? groupNames : site.groups(false);
    for (const condition of conditions) {
      const sight = { site, load: this.#load, members, groups, memory: new Map() };
      await waitUntilConditionHolds(condition, () => checkCondition(condition, sight), this.#deadline);
    }
  }

  #membersOf({ servers }: Step): SiteMember[] {
    const { addresses, site } = this.#machines;
    const known = this.#runbook.servers
      .filter(({ name }) => servers.includes(name))
      .map(({ address }) => addresses.toLocal(address));
    return site.members.filter(({ address }) => known.includes(address));
  }
}

export async function execute(
  hand: readonly Instruction[],
  machines: Machines,
  editor = new Editor(machines.folder),
): Promise<void> {
  const { standIn } = machines;
  for (const { host, parts } of hand)
    for (const part of parts) {
      if (part.kind === 'shell') throw new Error(`A plan has a command in a sentence: ${part.line}`);
      if (part.kind === 'edit' || part.kind === 'settings') editor.edit(part);
      if (part.kind === 'manual') await standIn.doByHand?.(part, host);
      if (part.kind === 'command')
        for (const argv of [part.argv, ...(part.followedBy ?? [])]) await run({ ...part, argv }, machines);
    }
}

async function run(part: CommandPart, { standIn, folder }: Machines): Promise<void> {
  const [program = '', ...args] = part.argv;
  if (program === 'cp' && part.beside !== undefined)
    return void (await execa(program, args, { cwd: path.join(folder, path.dirname(part.beside)) }));
  // Skip file commands: the simulated machines have no release folders, and no stores at the user's paths. The tests
  // with real tools run them.
  if (['cp', 'rm', 'ls', 'diff', 'find', 'chown'].includes(program) || (program === 'sed' && args[0] === '-i')) return;
  const output = await standIn.run(part);
  // A server that has just been started may not answer a query yet.
  const failure = part.readOnly ? /sub command .* not exist|^usage:/m : /sub command .* not exist|^usage:|Exception/m;
  if (failure.test(output)) throw new Error(`${part.argv.join(' ')}: ${output.trim()}`);
}
