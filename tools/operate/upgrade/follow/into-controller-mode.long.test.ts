import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import type { Machines } from '../testing/stand-ins/machines.fixture.ts';
import type { RunbookExecutor } from '../testing/stand-ins/operator.fixture.ts';
import { onDistributions } from '../testing/stand-ins/samples.fixture.ts';
import { executeUpgrade } from '../testing/stand-ins/execution.fixture.ts';
import { copySamples, startFollow, withLocalAddresses } from './followed.fixture.ts';
import type { UpgradeProgress } from './progress.ts';
import { readRunbook } from './read-runbook.ts';

/** A simulated operator who executes the instructions that `follow` prints. */
class Follower {
  readonly following: ReturnType<typeof startFollow>;
  readonly #operator: RunbookExecutor;

  constructor(operator: RunbookExecutor, machines: Machines, printed: string) {
    this.#operator = operator;
    this.following = startFollow(machines, withLocalAddresses(readRunbook(printed, printed), machines));
  }

  /** Executes steps `from` to `to`, each once `follow` has announced it. */
  async typeInTurn(from: number, to: number): Promise<void> {
    for (let number = from; number <= to; number++) {
      await this.following.says(new RegExp(`^Step ${number} (?:of|is done)`, 'm'));
      await this.type(number);
    }
  }

  /**
   * Executes a step without waiting for `follow` to announce it, then waits for its election and SyncStateSet
   * conditions.
   */
  async type(number: number): Promise<void> {
    const { hand, after, condition: awaited } = this.#operator.steps[number - 1]!;
    await this.#operator.waitFor(number, awaited === null ? [] : [awaited]);
    await this.#operator.execute(hand);
    await this.#operator.waitFor(
      number,
      after.filter((condition) => /elected|SyncStateSet/.test(condition)),
    );
  }

  async typeBlindly(number: number): Promise<void> {
    await this.#operator.execute(this.#operator.steps[number - 1]!.hand);
  }

  /**
   * Waits for a warning from `follow`, starts the server that it names, and waits until `follow` offers a step again.
   */
  async applyRemedy(warning: RegExp): Promise<void> {
    await this.following.says(warning);
    const printed = this.following.lines.findLast((line) => warning.test(line))!;
    const { steps } = this.#operator;
    const start = steps.find(({ verb, servers }) => verb === 'start' && servers.includes(printed.split(' ')[0]!))!;
    await this.#operator.execute(start.hand);
    await this.following.says(new RegExp(`${warning.source}[^]*^Step \\d+ of `, 'm'));
  }
}

async function followedUpgrade(plan: string, work: (follower: Follower, machines: Machines) => Promise<void>) {
  await using temporary = await temporaryFolder();
  const files = path.join(temporary.path, 'files');
  copySamples('{production/controller,production-4.9/{namesrv,broker-a}}-*.conf', files);
  let progress: UpgradeProgress | null = null;
  const { lost, violations, skipped, text } = await executeUpgrade({
    ...onDistributions(files, { old: '4.9.7', new: '5.3.3' }),
    asked: ['.', '--plan', plan],
    async work(operator, machines, printed) {
      await operator.prepare();
      const follower = new Follower(operator, machines, printed);
      try {
        await work(follower, machines);
        progress = await follower.following.over;
      } finally {
        await follower.following.end();
      }
    },
  });
  assert.deepEqual({ lost, violations, skipped }, { lost: [], violations: [], skipped: 0 }, text);
  return progress!;
}

test('follow tracks an upgrade from 4.9.7 to controller mode without false warnings', async () => {
  const { events, done } = await followedUpgrade('cluster-to-controller-mode', (follower) =>
    follower.typeInTurn(1, 21),
  );
  assert.deepEqual([events, done], [[], 21]);
});

test('follow warns about a crashed master, an out-of-order step and skipped steps before the next step', async () => {
  const forbid = 3;
  const stopSlave = 6;
  const stopMaster = 7;
  const install = 8;
  const startMaster = 13;
  const allow = 14;
  const startSlave = 15;
  const { events } = await followedUpgrade('master-slave-beside-old-nameservers', async (follower, { standIn }) => {
    await follower.typeInTurn(1, forbid - 1);
    await follower.following.says(/^Step 3 of /m);
    await standIn.processes.find(({ member }) => member.name === 'broker-a-0')!.kill();
    await follower.applyRemedy(/^broker-a-0 is not running.* It was master of broker-a\. /m);

    await follower.type(stopSlave);
    await follower.applyRemedy(/^broker-a-1 is not running.* It should not be stopped until step 6\. /m);

    await follower.typeInTurn(forbid, stopMaster);
    await follower.following.says(/^Step 8 of /m);
    for (let number = install + 1; number <= startMaster; number++) await follower.typeBlindly(number);
    await follower.following.says(/^broker-a-0 runs 4\.9\.7, not 5\.3\.3: step 8 was skipped/m);
    for (const number of [stopMaster, install, startMaster]) await follower.type(number);

    await follower.following.says(/^Step 14 of /m);
    await follower.typeBlindly(startSlave);
    await follower.following.says(/^The cluster shows that step 15 was run\. /m);
    await follower.type(allow);
  });
  assert.equal(events.length, 4, JSON.stringify(events));
});

test("follow gives the commands of a user's own plan, and announces their downtime", async () => {
  await using folder = await temporaryFolder();
  const plan = path.join(folder.path, 'own.yaml');
  const steps = [
    'start: controllers',
    'mqadmin: wipeWritePerm -b {group}',
    'freeze: master',
    'wait: aligned',
    'stop: slaves',
    'stop: master',
    'upgrade: replicas',
    "{ set: { enableControllerMode: true, controllerAddr: '{controllers}' }, on: replicas }",
    'keep synchronous: replicas',
    'start: master',
    'start: slaves',
  ];
  writeFileSync(plan, ['steps:', ...steps].join('\n  - '));
  const { events, done } = await followedUpgrade(plan, async (follower) => {
    await follower.typeInTurn(1, 12);
    await follower.following.says(/mqadmin wipeWritePerm -b broker-a -n /);
    await follower.following.says(/writes to broker-a stop with step 2\./);
  });
  assert.deepEqual([events, done], [[], 12]);
});
