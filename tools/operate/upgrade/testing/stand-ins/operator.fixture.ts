import { execa } from 'execa';
import path from 'node:path';
import type { Deadline } from '../../../../base/waiting/until.ts';
import type { Condition } from '../../../../lab/upgrade/conditions/condition.ts';
import { checkCondition } from '../../../../lab/upgrade/conditions/conditions.ts';
import type { SiteMember } from '../../../../lab/upgrade/site.ts';
import { untilHolds } from '../../../../lab/upgrade/conditions/until-holds.ts';
import type { UpgradeLoad } from '../../../../lab/upgrade/load/upgrade-load.ts';
import { Editor } from './edits.fixture.ts';
import type { Machines } from './machines.fixture.ts';
import type { CommandPart, Instruction } from '../../../../lab/upgrade/instructions/instruction.ts';
import type { StepsFile } from '../../runbook/steps-file.ts';

type Step = StepsFile['steps'][number];

/** Simulates the person who executes the instructions of `steps.json`, part by part. */
export class RunbookExecutor {
  readonly steps: readonly Step[];
  readonly #runbook: StepsFile;
  readonly #machines: Machines;
  readonly #editor: Editor;
  readonly #load: UpgradeLoad;
  readonly #deadline: Deadline;

  constructor(runbook: StepsFile, machines: Machines, load: UpgradeLoad, deadline: Deadline) {
    [this.steps, this.#runbook] = [runbook.steps, runbook];
    [this.#machines, this.#load, this.#deadline] = [machines, load, deadline];
    this.#editor = new Editor(machines.folder);
  }

  async prepare(): Promise<void> {
    await this.#inStep('Preparation', () => this.execute(this.#runbook.preparation ?? []));
  }

  async forward(steps = this.steps): Promise<void> {
    await this.prepare();
    for (const step of steps)
      await this.#inStep(`Step ${step.number}`, async () => {
        const members = this.#membersOf(step);
        await this.#wait([...step.before, ...(step.condition === null ? [] : [step.condition])], members);
        await this.execute(step.hand);
        await this.#wait(step.after, members);
      });
  }

  async rollBack(steps = this.steps): Promise<void> {
    await this.#inStep('Before the rollback', () => this.execute(this.#runbook.beforeRollback ?? []));
    for (const step of steps.toReversed())
      await this.#inStep(`Rollback of step ${step.number}`, async () => {
        await this.execute(step.back?.hand ?? []);
        await this.#wait(step.back?.after ?? [], this.#membersOf(step));
      });
  }

  async cleanUp(): Promise<void> {
    await this.#inStep('Cleanup', () => this.execute(this.#runbook.cleanup ?? []));
  }

  async waitFor(number: number, conditions: readonly Condition[]): Promise<void> {
    await this.#wait(conditions, this.#membersOf(this.steps[number - 1]!));
  }

  async execute(hand: readonly Instruction[]): Promise<void> {
    await execute(hand, this.#machines, this.#editor);
  }

  async #inStep(what: string, work: () => Promise<void>): Promise<void> {
    try {
      await work();
    } catch (thrown) {
      throw new Error(`${what}: ${thrown instanceof Error ? thrown.message : String(thrown)}`, { cause: thrown });
    }
  }

  async #wait(conditions: readonly Condition[], members: readonly SiteMember[]): Promise<void> {
    const { site } = this.#machines;
    const own = [...new Set(members.flatMap(({ group }) => group ?? []))];
    const groups = own.length > 0 ? own : site.groups(false);
    for (const condition of conditions) {
      const sight = { site, load: this.#load, members, groups, memory: new Map() };
      await untilHolds(condition, () => checkCondition(condition, sight), this.#deadline);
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

async function run(own: CommandPart, { standIn, folder }: Machines): Promise<void> {
  const [program = '', ...args] = own.argv;
  if (program === 'cp' && own.beside !== undefined)
    return void (await execa(program, args, { cwd: path.join(folder, path.dirname(own.beside)) }));
  // Skip file commands: the simulated machines have no release folders, and no stores at the user's paths. The tests
  // with real tools run them.
  if (['cp', 'rm', 'ls', 'diff', 'chown'].includes(program) || (program === 'sed' && args[0] === '-i')) return;
  const output = await standIn.run(own);
  // A server that has just been started may not answer a query yet.
  const failure = own.readOnly ? /sub command .* not exist|^usage:/m : /sub command .* not exist|^usage:|Exception/m;
  if (failure.test(output)) throw new Error(`${own.argv.join(' ')}: ${output.trim()}`);
}
