// Runs the printed commands of every procedure on each mode and release in its `testedOn`, and reads every message
// afterwards. The stores have a history, and the oldest file expires during each procedure.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import path from 'node:path';
import { describe, test } from 'node:test';
import { execa } from 'execa';
import { projectRoot } from '../../base/paths/project-root.ts';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { FilledGroup } from './group.fixture.ts';
import { buildHistory } from './history.fixture.ts';
import { successMarker, instructionsFor } from './instructions.ts';
import { type BrokerMode, brokerModes, type ProcedureId, procedureIds, procedureNamed } from './procedure.ts';
import { type RepairSubject, type ProcedureTrial, trials } from './trials.fixture.ts';
import { type WriteEffect, writeEffectOf } from './writes.ts';
import { skipWithout } from '../../lab/machine/needs.fixture.ts';

const skip = await skipWithout('java', 'mvn');

/** 4.9.7 ignores inSyncReplicas. */
const replicationSettings = {
  fixed: {
    synchronous: { brokerRole: 'SYNC_MASTER', inSyncReplicas: 2 },
    asynchronous: { brokerRole: 'ASYNC_MASTER', inSyncReplicas: 1 },
  },
  elected: { synchronous: { minInSyncReplicas: 2 }, asynchronous: { minInSyncReplicas: 1 } },
};

type NamedTrial = ProcedureTrial & { readonly id: ProcedureId };

describe('every message is readable after the procedures', { skip }, () => {
  for (const mode of brokerModes) {
    const releasesOf = (id: ProcedureId) => procedureNamed(id).testedOn[mode] ?? [];
    for (const release of new Set(procedureIds.flatMap(releasesOf))) {
      const ids = (Object.keys(trials) as ProcedureId[]).filter((id) => releasesOf(id).includes(release));
      test(`${mode} ${release}: ${ids.join(', ')}`, async () => {
        // The logs are kept if the test fails.
        const evidence = path.join(projectRoot, 'test-results', `test-procedures-${mode}-${release}-${process.pid}`);
        await tryOn(mode, release, roundsOf(ids, mode), evidence);
        rmSync(evidence, { recursive: true });
      });
    }
  }
});

/** Groups the procedures' trials into rounds. The trials of a round repair the same server, and share one restart. */
function roundsOf(ids: readonly ProcedureId[], mode: BrokerMode): NamedTrial[][] {
  const all = ids.flatMap((id) => {
    const modeTrials = trials[id].filter(({ only = mode }) => only === mode);
    assert.ok(modeTrials.length > 0, `${id} has no trial`);
    return modeTrials.map((trial): NamedTrial => Object.assign({ id }, trial));
  });
  const shared = (['master', 'slave', 'controller'] as const).map((server) =>
    all.filter(({ on, isAlone }) => on === server && !isAlone),
  );
  const alone = all.filter(({ isAlone }) => isAlone).map((trial) => [trial]);
  return [...shared, ...alone].filter((round) => round.length > 0);
}

async function tryOn(
  mode: BrokerMode,
  release: string,
  rounds: readonly NamedTrial[][],
  evidence: string,
): Promise<void> {
  await using scratch = await temporaryFolder();
  await using group = await FilledGroup.start(mode, release, evidence);
  await buildHistory(group);
  for (const round of rounds) {
    await repair(group, release, round, scratch.path);
    await group.assertReadable();
    // A broker that has lost track of its queues gives new messages the offsets of old ones.
    await group.send(8);
    await group.assertReadable();
  }
}

async function repair(
  group: FilledGroup,
  release: string,
  round: readonly NamedTrial[],
  folder: string,
): Promise<void> {
  const master = await group.master();
  const slave = group.brokers.find((name) => name !== master)!;
  const { on } = round[0]!;
  const server = { slave, master, controller: 'controller-0' }[on];
  if (group.mode === 'controller' && on !== 'controller') await group.leaveSyncStateSet(slave);
  await group.stop(server);
  await assertWrites(group, writeEffectOf(group.mode, on), master);
  for (const trial of round) {
    const { config } = group.cluster.prepared(server);
    const store = String(on === 'controller' ? config.controllerStorePath : config.storePathRootDir);
    // The space in the folder name tests that the commands quote their variables.
    const scratch = mkdtempSync(path.join(folder, `${trial.id} `));
    const subject = { group, server, store, peer: server === master ? slave : master, scratch };
    const values = await trial.prepare(subject);
    // Time passes between the operator's preparations and the commands. A stopped master deletes the file after its
    // start.
    group.expireNextFile();
    if (on !== 'master') await group.awaitDeletion(master);
    if (on === 'slave') await group.send(25);
    await follow(trial, release, subject, values);
  }
  await group.start(...(on === 'controller' ? [server] : group.brokers));
  // An idle DLedger leader does not notice an empty follower, as the `resync-replica` procedure warns.
  if (group.mode === 'dledger') await group.send(1);
}

/** Checks what the procedures say about writes, while the server is stopped. `buildHistory` covers elections. */
async function assertWrites(group: FilledGroup, { writesStop }: WriteEffect, master: string): Promise<void> {
  if (writesStop === 'yes') assert.equal(await group.acceptsWrite(), false);
  if (writesStop === 'no' || writesStop === 'if-synchronous') await group.send(1);
  if (writesStop !== 'if-synchronous') return;
  const { synchronous, asynchronous } = replicationSettings[group.mode === 'controller' ? 'elected' : 'fixed'];
  await group.update(master, synchronous);
  assert.equal(await group.acceptsWrite(), false);
  await group.update(master, asynchronous);
}

async function follow(
  trial: NamedTrial,
  release: string,
  subject: RepairSubject,
  trialVariables: Record<string, string>,
): Promise<void> {
  const { group, server, store, scratch } = subject;
  const { variables, scripts, settings } = instructionsFor(trial.id, { mode: group.mode, release })!;
  const values: Record<string, string> = {
    STORE: store,
    BACKUP: path.join(scratch, 'backup'),
    ...trialVariables,
  };
  const env = Object.fromEntries(Object.keys(variables).map((name) => [name, values[name]]));
  const { stdout } = await execa('sh', ['-c', scripts[0]!.script], { env, cwd: scratch });
  assert.equal(stdout.split('\n').at(-1), successMarker);
  const lines = settings
    .flatMap(({ set }) => Object.entries(set))
    .map(([key, value]) => [key, String(value).replaceAll(/\$([A-Z]+)/g, (_, name: string) => env[name]!)]);
  group.configure(server, Object.fromEntries(lines));
  await trial.check?.(subject);
}
