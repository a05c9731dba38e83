import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import path from 'node:path';
import { type TestContext, test } from 'node:test';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { until } from '../../base/waiting/until.ts';
import { processesMentioning } from '../testing/live-processes.fixture.ts';
import { rehearse, fileFingerprints, type UsersCluster, writeCluster } from './rehearse.fixture.ts';

const small: UsersCluster = {
  plan: 'nameservers-one-by-one',
  files: ['namesrv-1', 'namesrv-2', 'broker-a-0', 'broker-a-1'].map((name) => `production-4.9/${name}.conf`),
  stores: { 'broker-a-0.conf': 'old-4.9.7', 'broker-a-1.conf': 'old-4.9.7' },
};
const large: UsersCluster = {
  plan: 'master-slave-aligned',
  files: ['production-4.9', ...[1, 2, 3].map((n) => `production/controller-${n}.conf`)],
  stores: { 'broker-a-0.conf': 'old-4.9.7', 'broker-a-1.conf': 'old-4.9.7' },
};
const largeSteps = 33;

interface Interruption {
  readonly signal: 'SIGINT' | 'SIGTERM' | 'SIGKILL';
  /** The signal is sent as soon as the output contains this text. */
  readonly at: string;
  /** Sends the signal to `prelude.mjs` instead of the rehearsal process. */
  readonly toScript?: true;
  /** Sends the signal to the whole process group, as Ctrl-C does. */
  readonly toGroup?: true;
}

async function interrupt(t: TestContext, cluster: UsersCluster, interruption: Interruption): Promise<void> {
  const { signal, at, toScript, toGroup } = interruption;
  await using folder = await temporaryFolder();
  await writeCluster(folder.path, cluster);
  const before = fileFingerprints(folder.path);
  const script = [...(toScript ? ['tools/cli/prelude.mjs'] : []), 'tools/cli/rehearse.ts'];
  const { run, name, results } = rehearse(t, folder.path, cluster, { script });
  let printed = '';
  run.all.on('data', (chunk: Buffer) => (printed += chunk.toString()));
  await until(
    `it prints "${at}"`,
    () => printed,
    (text) => text.includes(at),
    { deadlineMs: 120_000, pollMs: 2 },
  );
  process.kill(toGroup ? -run.pid! : run.pid!, signal);
  const { exitCode } = await run;
  const left = () => [
    ...processesMentioning(path.join('test-results', name)),
    ...readdirSync(results).filter((entry) => entry.startsWith('site-')),
  ];
  // After SIGKILL the rehearsal cannot clean up. The watcher process does it, asynchronously.
  if (signal === 'SIGKILL') await until('nothing is left', left, (list) => list.length === 0, { deadlineMs: 10_000 });
  else {
    assert.equal(exitCode, signal === 'SIGINT' ? 130 : 143, printed);
    assert.deepEqual(left(), []);
    const again = `run rehearse -- --plan ${cluster.plan} `;
    for (const text of [
      'All servers have been stopped',
      'Kept: ',
      `test-results/${name}, with`,
      'To start again',
      again,
    ])
      assert.ok(printed.includes(text), printed);
    assert.doesNotMatch(printed, /Failed: |exited unexpectedly/);
  }
  assert.deepEqual(fileFingerprints(folder.path), before);
}

const few: Interruption[] = [
  { signal: 'SIGINT', at: '[3/', toGroup: true },
  { signal: 'SIGKILL', at: '[6/', toScript: true },
  { signal: 'SIGTERM', at: 'starting the cluster' },
  { signal: 'SIGKILL', at: 'copying the store' },
  { signal: 'SIGKILL', at: '[3/' },
];
for (const interruption of few)
  test(`${interruption.signal} at "${interruption.at.trim()}"${interruption.toScript ? ', to the start script,' : ''} leaves no process running and the user's files unchanged`, (t) =>
    interrupt(t, small, interruption));

// Opt-in, because it takes four minutes: SWITCHLAB_EVERY_STEP=SIGKILL interrupts a long plan at each of its steps.
const signal = process.env.SWITCHLAB_EVERY_STEP as Interruption['signal'] | undefined;
if (signal !== undefined)
  for (let step = 1; step <= largeSteps; step++)
    test(`${signal} at step ${step} of ${largeSteps} leaves no process running and the user's files unchanged`, (t) =>
      interrupt(t, large, { signal, at: `[${step}/` }));
