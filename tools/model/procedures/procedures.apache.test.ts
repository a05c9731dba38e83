// Runs the printed commands of every procedure on each mode and release in its `testedOn`, and reads every message afterwards.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import path from 'node:path';
import { describe, test } from 'node:test';
import { execa } from 'execa';
import { projectRoot } from '../../base/paths/project-root.ts';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { FilledGroup } from './group.fixture.ts';
import { successMarker, instructionsFor } from './instructions.ts';
import { type BrokerMode, brokerModes, type ProcedureId, procedureIds, procedureNamed } from './procedure.ts';
import { type RepairSubject, type ProcedureTrial, trials } from './trials.fixture.ts';
import { skipWithout } from '../../lab/machine/needs.fixture.ts';

const skip = await skipWithout('java', 'mvn');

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

/** Groups the procedures' trials into rounds. The trials of a round share one restart. */
function roundsOf(ids: readonly ProcedureId[], mode: BrokerMode): NamedTrial[][] {
  const all = ids.flatMap((id) => {
    const own = trials[id].filter(({ only = mode }) => only === mode);
    assert.ok(own.length > 0, `${id} has no trial`);
    return own.map((trial): NamedTrial => Object.assign({ id }, trial));
  });
  return [all.filter(({ isAlone }) => !isAlone), ...all.filter(({ isAlone }) => isAlone).map((trial) => [trial])];
}

async function tryOn(
  mode: BrokerMode,
  release: string,
  rounds: readonly NamedTrial[][],
  evidence: string,
): Promise<void> {
  await using scratch = await temporaryFolder();
  await using group = await FilledGroup.start(mode, release, evidence);
  await group.fill();
  await group.assertReadable();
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
  const servers = { slave, master, controller: 'controller-0' };
  const stopsMaster = round.some(({ on }) => on === 'master');
  if (group.mode === 'controller') await group.leaveSyncStateSet(slave);
  await group.stop(slave, ...(stopsMaster ? [master] : []));
  if (stopsMaster && group.mode !== 'dledger') group.expireOldestFile();
  for (const trial of round) {
    const server = servers[trial.on];
    await group.stop(server);
    const { config } = group.cluster.prepared(server);
    const store = String(trial.on === 'controller' ? config.controllerStorePath : config.storePathRootDir);
    // The space in the folder name tests that the commands quote their variables.
    const scratch = mkdtempSync(path.join(folder, `${trial.id} `));
    await follow(trial, release, { group, server, store, peer: server === master ? slave : master, scratch });
    if (trial.on === 'controller') await group.start(server);
  }
  await group.start(...group.brokers);
  // An idle DLedger leader does not notice an empty follower, as the `resync-replica` procedure warns.
  if (group.mode === 'dledger') await group.send(1);
}

async function follow(trial: NamedTrial, release: string, subject: RepairSubject): Promise<void> {
  const { group, server, store, scratch } = subject;
  const { variables, scripts, settings } = instructionsFor(trial.id, { mode: group.mode, release })!;
  const values: Record<string, string> = {
    STORE: store,
    BACKUP: path.join(scratch, 'backup'),
    ...(await trial.prepare(subject)),
  };
  const env = Object.fromEntries(Object.keys(variables).map((name) => [name, values[name]]));
  const { stdout } = await execa('sh', ['-c', scripts[0]!.script], { env, cwd: scratch });
  assert.equal(stdout.split('\n').at(-1), successMarker);
  const prepared = group.cluster.prepared(server);
  const lines = settings
    .flatMap(({ set }) => Object.entries(set))
    .map(([key, value]) => [key, String(value).replaceAll(/\$([A-Z]+)/g, (_, name: string) => env[name]!)]);
  prepared.reconfigure({ config: { ...prepared.config, ...Object.fromEntries(lines) } });
  await trial.check?.(subject);
}
