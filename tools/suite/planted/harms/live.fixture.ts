// The table of harms on live servers: each runner gets a build of the reference server with one defect.
import assert from 'node:assert/strict';
import { suite, test } from 'node:test';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { bundleFolderEnvVariable } from '../../../lab/targets/reference-programs.ts';
import { buildChangedServer } from '../source-changes.ts';
import { failuresIn, runCommand } from './commands.fixture.ts';
import { harmfulServers } from './defects.fixture.ts';
import type { RunnerName } from './runners.fixture.ts';
import { type HarmName, harms, inapplicable } from './table.fixture.ts';

/** On a live server, another check or a step's wait can notice a harm before the check in the table does. */
const earlierChecks: Partial<Record<HarmName, readonly string[]>> = {
  'a stored message is never delivered': ['filter'],
  'messages are reordered': ['application'],
  'a timer fires early': ['application'],
  'a POP message never arrives': ['no-skip'],
  'queues diverge': ['slave-ends'],
  'a topic vanishes': ['operator-changes'],
  'an offset vanishes': ['application-progress'],
  'no failover happens': ['another-master'],
  'a slave never rejoins': ['group-online'],
  'a retry never arrives': ['application-progress'],
  'a message is invented': ['exactly-once'],
  'writes stop': ['program-outage'],
  'consumption stops': ['acknowledged-delivered', 'no-skip'],
};

/** The waits that have no id. */
const earlierWaits: Partial<Record<HarmName, RegExp>> = {
  'an epoch has two masters': /is not in the SyncStateSet/,
  'a slave never rejoins': /is not in the SyncStateSet/,
  'writes stop': /messages (of the workload )?are acknowledged|acknowledges new messages|the program exits/,
};

/** A rehearsal repeats each failure that it finds in its last phase. */
const timeout = 15 * 60_000;

/**
 * @param args the command of the runner
 * @param concurrency most cells wait for deadlines, but on a busy machine a late message is only undecided
 */
export function testLiveCells(runner: RunnerName, args: readonly string[], concurrency = 5): void {
  const servers = harmfulServers().filter(({ name }) => !(name in inapplicable[runner]));
  void suite(runner, { concurrency }, () => {
    for (const server of servers)
      void test(`${runner} fails if ${server.name}`, { timeout }, async () => {
        await using output = await temporaryFolder();
        const env = { [bundleFolderEnvVariable]: await buildChangedServer(server) };
        const { exitCode, all } = await runCommand(args, output.path, env);
        assert.equal(exitCode, 1, all);
        assert.ok(isNamed(server.name as HarmName, failuresIn(output.path), all), all);
      });
  });
}

function isNamed(harm: HarmName, failures: readonly string[], output: string): boolean {
  const [, ...checks] = harms[harm];
  const expected = [...checks, ...(earlierChecks[harm] ?? [])];
  return expected.some((check) => failures.includes(check)) || earlierWaits[harm]?.test(output) === true;
}
