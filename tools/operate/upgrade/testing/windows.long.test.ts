// Rehearses changes in stages on the reference server, each from the files that the window before has left.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import type { RehearseArguments } from '../rehearsal/request.ts';
import { type DryRun, rehearsalOf } from './dry-run.fixture.ts';
import {
  embeddedControllers,
  filesAfterWindow,
  newNamesrv,
  planCase,
  presentCluster,
  replacingNamesrv,
  resultOf,
} from './windows.fixture.ts';

const sameRelease = { to: 'reference:old' };

/** Asserts that every step holds, and that neither the steps nor their rollback lose a message. */
async function rehearsed(folder: string, more: Partial<RehearseArguments>): Promise<DryRun> {
  const run = await rehearsalOf([folder], { from: 'reference:old', profile: 'compressed', failover: false, ...more });
  const { procedure, conclusion } = resultOf(run);
  assert.deepEqual({ procedure, conclusion }, { procedure: 'works', conclusion: 'after changes' }, run.printed);
  return run;
}

test('two windows move one group each, and a third takes the second group back', async () => {
  await using second = await temporaryFolder();
  await using third = await temporaryFolder();
  const canary = await rehearsed(presentCluster, { add: [embeddedControllers], group: ['broker-b'] });
  filesAfterWindow(second.path, [embeddedControllers, presentCluster], canary);
  filesAfterWindow(third.path, [second.path], await rehearsed(second.path, {}));
  await rehearsed(third.path, { backTo: [presentCluster], group: ['broker-a'] });
});

test('a plan moves a group and downgrades it again', async () => {
  await rehearsed(presentCluster, {
    controllers: '10.20.1.11,10.20.1.12,10.20.1.13',
    plan: planCase('canary-and-back'),
  });
});

test('a drained group and a NameServer are retired', async () => {
  await using folder = await temporaryFolder();
  const plan = path.join(folder.path, 'plan.yaml');
  const drain = ['forbid writes: master of broker-b', 'wait: nothing pending', 'wait: drained'];
  writeFileSync(plan, ['steps:', ...drain, 'retire: group broker-b', 'retire: mq3-namesrv'].join('\n  - '));
  await rehearsed(presentCluster, { ...sameRelease, plan });
});

test('a NameServer is replaced', async () => {
  await rehearsed(presentCluster, { ...sameRelease, ...newNamesrv, plan: replacingNamesrv });
});
