import assert from 'node:assert/strict';
import { test } from 'node:test';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { bundleFolderEnvVariable } from '../../../lab/targets/reference-programs.ts';
import { walkNamed, walksFeature } from '../../../lab/upgrade/rollout/walks.ts';
import { runInChild } from '../../conformance/child-run.ts';
import { buildChangedServer, type SourceChange } from '../../planted/source-changes.ts';
import { cucumberPathsOf, scenariosOfFile } from '../../report/scenarios/scenario-ids.ts';
import { statesOfWalk } from './states.ts';

const isNew = "process.argv.includes('new')";
const walks = ['asynchronous-pair', 'to-controller-mode'];

/** The states that are not as expected on a server with these changes. */
async function redStates(changes: SourceChange[]) {
  await using output = await temporaryFolder();
  const programs = await buildChangedServer({ name: 'rollout', changes });
  const selected = scenariosOfFile(walksFeature).filter(({ id }) => walks.some((name) => id === `rollout/${name}`));
  const env = { [bundleFolderEnvVariable]: programs, SWITCHLAB_OUTPUT: output.path };
  const { report } = await runInChild('rollout', cucumberPathsOf(selected), new AbortController().signal, env);
  return walks.flatMap((name) =>
    statesOfWalk(walkNamed(name), report.scenarios.find(({ id }) => id === `rollout/${name}`)!)
      .filter(({ verdict }) => verdict === 'fail')
      .map(({ parts, observed, wayBack }) => `${Object.values(parts).join(' | ')}: ${observed}; back: ${wayBack}`),
  );
}

test('a new slave whose reports only a new master understands', async () => {
  const file = 'reference-impl/ha/classic-frames.ts';
  const changes = [
    { file, from: '(frame), 0, maxOffset)', to: `(frame), 0, maxOffset + (${isNew} ? 2 ** 40 : 0))` },
    {
      file,
      from: 'maxOffset: readInt64(header, 0)',
      to: `maxOffset: readInt64(header, 0) % (${isNew} ? 2 ** 40 : Infinity)`,
    },
  ];
  assert.deepEqual(await redStates(changes), ['old | new: works, but does not replicate; back: works']);
});

test('a new NameServer that leaves old slaves out of its routes', async () => {
  const from = '  addToCluster(table, clusterName, brokerName);';
  const to = `if (isNew && registration.enableActingMaster === null && brokerId !== 0) return nothing; ${from}`;
  assert.deepEqual(await redStates([{ file: 'reference-impl/namesrv/registration.ts', from, to }]), [
    'new, old | old | old: offline; back: works',
  ]);
});

test('a new broker that leaves a file with which the old release does not start', async () => {
  const from = '  warnOfUnimplementedSettings(release, options.config, log);';
  const to = `${from}
    const fs = process.getBuiltinModule('node:fs');
    const marker = options.config.storePathRootDir + '/format';
    if (release === 'new') fs.writeFileSync(marker, '2');
    else if (fs.existsSync(marker)) throw new Error('unknown format');`;
  // A walk ends at the first step that it cannot take back.
  assert.deepEqual(await redStates([{ file: 'reference-impl/broker/create.ts', from, to }]), [
    'new | new: works, but cannot fail over; back: fails',
    'new+controller, new | controller mode | controller mode: safe; back: fails',
  ]);
});
