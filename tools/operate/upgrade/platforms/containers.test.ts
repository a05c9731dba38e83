import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readPlan } from '../../../lab/upgrade/plan-file.ts';
import {
  composeFiles,
  configMap,
  controllerModeFiles,
  kubernetesFiles,
  statefulSet,
} from '../testing/containers.fixture.ts';
import { assertRunnableOnOwnServer, runningRelease } from '../site/running-release.ts';
import { generalRunbookNotes } from '../rehearsal/notes/notes.ts';
import { type Files, serversIn } from '../testing/planned.fixture.ts';
import type { DeployedServer } from '../site/server.ts';
import { command } from '../../../lab/upgrade/instructions/instruction.ts';
import { commandsAmong, editsAmong, runbookForFiles } from '../testing/cases.fixture.ts';
import { confPlaceOf } from './platform.ts';

const placesOf = (servers: readonly DeployedServer[]) =>
  servers.map((server) => {
    const { within, file } = confPlaceOf(server);
    return [server.name, server.address, within === null ? file : `${within} in ${file}`];
  });

test('a containerized server is named after its service or pod, and an embedded configuration after its file', async () => {
  assert.deepEqual(placesOf(await serversIn(composeFiles)), [
    ['namesrv', 'namesrv:9876', 'its command in compose.yaml'],
    ['broker-a', 'broker-a:10911', 'broker-a.conf'],
    ['broker-a-s', 'broker-a-s:10911', 'broker-a-s.conf'],
  ]);
  assert.deepEqual(placesOf(await serversIn(kubernetesFiles)), [
    ['namesrv-0', 'namesrv-0.namesrv:9876', 'its command in mq.yaml'],
    ['broker-a-0', 'broker-a-0.broker-a:10911', 'broker-a.conf in mq.yaml'],
    ['broker-a-s-0', 'broker-a-s-0.broker-a-s:10911', 'broker-a-s.conf in mq.yaml'],
  ]);
});

test('each replica of a shared configuration is a separate server, as is a controller known only by its address', async () => {
  const servers = await serversIn(controllerModeFiles());
  assert.deepEqual(
    servers.map(({ role, group, address }) => [role, group, address]),
    [
      ['namesrv', null, 'namesrv-0.namesrv:9876'],
      ...[0, 1, 2].map((i) => ['controller', null, `controller-${i}.controller:9878`]),
      ...[0, 1].map((i) => ['broker', 'broker-a', `broker-a-${i}.broker-a:10911`]),
    ],
  );
});

test('several brokers with fixed roles that share one configuration are rejected', async () => {
  await assert.rejects(
    serversIn(controllerModeFiles([])),
    /^SetupError: mq\.yaml:\d+ starts 2 brokers with one configuration, .* broker-a with brokerId 0\. Pass the configuration/,
  );
});

test('each controller pod gets its own id from the peer list', async () => {
  const peers = [0, 1, 2].map((i) => `n${i}-controller-${i}.controller:9878`).join(';');
  const files = {
    ...controllerModeFiles(),
    'controllers.yaml': [
      configMap({ 'controller.conf': ['controllerDLegerGroup=c', `controllerDLegerPeers=${peers}`] }).replace(
        'mq-conf',
        'ctl',
      ),
      statefulSet({
        name: 'controller',
        command: 'mqcontroller, -c, /conf/controller.conf',
        release: '5.1.0',
        replicas: 3,
      }).replace('mq-conf', 'ctl'),
    ].join(''),
  };
  const controllers = (await serversIn(files)).filter(({ role }) => role === 'controller');
  assert.deepEqual(
    controllers.map(({ name, address, file }) => [name, address, file.text('controllerDLegerSelfId')]),
    [0, 1, 2].map((i) => [`controller-${i}`, `controller-${i}.controller:9878`, `n${i}`]),
  );
});

test('services are stopped, changed and started by Docker Compose', async () => {
  const { partsOf } = await runbookForFiles(composeFiles);
  assert.deepEqual(commandsAmong(partsOf('stop', 'namesrv')), ['docker compose stop namesrv']);
  assert.deepEqual(editsAmong(partsOf('upgrade', 'namesrv')), ['compose.yaml:3 image: apache/rocketmq:5.3.3']);
  assert.deepEqual(commandsAmong(partsOf('start', 'broker-a-s')), ['docker compose up -d --no-deps broker-a-s']);
});

const composeWith = (from: string, to: string): Files => ({
  ...composeFiles,
  'compose.yaml': composeFiles['compose.yaml']!.replaceAll(from, to),
});

test('paths that contain the release are changed together with the image, and the rollback restores each line', async () => {
  const { partsOf, rollbackOf } = await runbookForFiles(
    composeWith('/home/rocketmq/broker.conf', '/home/rocketmq/rocketmq-4.9.7/b.conf'),
  );
  const forward = editsAmong(partsOf('upgrade', 'broker-a-s'));
  assert.deepEqual(
    forward.map((line) => /^compose\.yaml:(\d+) .*5\.3\.3/.exec(line)?.[1]),
    ['10', '11', '12'],
  );
  assert.deepEqual(
    editsAmong(rollbackOf('upgrade', 'broker-a-s')),
    forward.map((line) => line.replace('5.3.3', '4.9.7')),
  );
});

test("a store's mount path is not changed, even if it contains the release number", async () => {
  const store = '/home/rocketmq/rocketmq-4.9.7/store';
  const files = composeWith('broker-a:/home/rocketmq/store', `broker-a:${store}`);
  const { partsOf } = await runbookForFiles({
    ...files,
    'broker-a.conf': `${files['broker-a.conf']}storePathRootDir=${store}\n`,
  });
  assert.deepEqual(editsAmong(partsOf('upgrade', 'broker-a')), ['compose.yaml:6 image: apache/rocketmq:5.3.3']);
});

test('an image tag from a variable is pinned per service, and a tag without a release raises a question', async () => {
  const pinned = await runbookForFiles({ ...composeWith(':4.9.7', ':${TAG}'), '.env': 'TAG=4.9.7\n' });
  assert.deepEqual(editsAmong(pinned.partsOf('upgrade', 'broker-a')), ['compose.yaml:6 image: apache/rocketmq:5.3.3']);
  assert.deepEqual(editsAmong(pinned.rollbackOf('upgrade', 'broker-a')), [
    'compose.yaml:6 image: apache/rocketmq:${TAG}',
  ]);
  const { runbook, partsOf } = await runbookForFiles(composeWith(':4.9.7', ':stable'));
  assert.match(runbook.decisions.join('\n'), /^Which image replaces apache\/rocketmq:stable/);
  assert.deepEqual(editsAmong(partsOf('upgrade', 'broker-a')), []);
});

test("Compose commands keep the folder, variables and options of the user's script; an unresolved call raises a question", async () => {
  const startBy = async (script: string) => {
    const files = { ...composeFiles, 'prod.env': 'A=1\n', 'up.sh': script };
    const { partsOf, runbook } = await runbookForFiles(files, { to: '5.2.0' });
    return [...commandsAmong(partsOf('start', 'broker-a')), ...runbook.decisions.map((text) => text.split('?')[0])];
  };
  assert.deepEqual(await startBy('cd /srv/mq\nexport DATA="/a b"\ndocker-compose --env-file prod.env -p x up -d\n'), [
    "cd /srv/mq && DATA='/a b' docker-compose --env-file prod.env -p x up -d --no-deps broker-a",
  ]);
  assert.deepEqual(await startBy('export DB_PASSWORD=x\nA=y docker compose up'), [
    'DB_PASSWORD="${DB_PASSWORD?}" A="${A?}" docker compose up -d --no-deps broker-a',
  ]);
  for (const script of ['\ndocker compose -p "$1" up -d', '. ./env\ndocker compose up'])
    assert.deepEqual(await startBy(script), ['How is Compose called in up.sh:2']);
});

test('a container added by the upgrade is started from its own folder, and removed by the rollback', async () => {
  const service =
    '{ image: "apache/rocketmq:5.3.3", command: sh mqcontroller -c /c.conf, volumes: ["./c.conf:/c.conf"] }';
  const files = {
    ...composeFiles,
    'new/compose.yaml': `services:\n  controller: ${service}\n`,
    'new/c.conf': 'controllerDLegerGroup=c\ncontrollerDLegerPeers=n0-controller:9878\ncontrollerDLegerSelfId=n0\n',
  };
  const { partsOf, rollbackOf } = await runbookForFiles(files, { plan: 'master-slave-beside-old-nameservers' });
  const up = command('new', ['docker', 'compose', 'up', '-d', '--no-deps', 'controller'], {
    beside: 'new/compose.yaml',
  });
  assert.deepEqual(partsOf('start', 'controller')[1], up);
  assert.equal(commandsAmong(rollbackOf('start', 'controller')).at(-1), 'docker compose rm -f controller');
});

test("mqadmin runs from the new release's image, in the network of the servers", async () => {
  const admin = async (files: Files) =>
    commandsAmong((await runbookForFiles(files)).preparation).find((line) => line.includes('mqadmin'))!;
  const network = async (more: string, ofBroker = '') => {
    const compose = composeFiles['compose.yaml']!.replace(/^ {2}broker-a(-s)?:\n/gm, `$&${ofBroker}`);
    return /--network (\S+) apache\/rocketmq:5\.3\.3 sh mqadmin/.exec(
      await admin({ ...composeFiles, 'compose.yaml': compose + more }),
    )![1]!;
  };
  const networks = '    networks: [mq]\n';
  assert.equal(await network('name: shop\n'), 'shop_default');
  assert.match(await network('networks: { mq: {} }\n', networks), /\w_mq$/);
  assert.equal(await network('networks: { mq: { name: rocketmq } }\n', networks), 'rocketmq');
  assert.equal(await network('networks: { mq: { external: true } }\n', '    networks: { mq: {} }\n'), 'mq');
  assert.match(await admin(kubernetesFiles), / --restart=Never --image=apache\/rocketmq:5\.3\.3 -- sh mqadmin /);
});

test('the notes say to convert stores outside the containers, which do not include Switchlab', async () => {
  const servers = await serversIn(composeFiles);
  const notes = (plan: string) => generalRunbookNotes(readPlan(plan), { servers }).join('\n');
  assert.match(
    notes('dledger-with-its-data'),
    /Convert the stores on a machine that has both Switchlab and the store volumes/,
  );
  assert.doesNotMatch(notes('fixed-roles'), /Convert the stores/);
});

test('the notes warn that a store backup must be kept outside the container that makes it', async () => {
  const notesFor = async (files: Files) =>
    generalRunbookNotes(readPlan('master-slave-by-copy'), { servers: await serversIn(files) }).join('\n');
  assert.match(
    await notesFor(composeFiles),
    /A backup .* is deleted with the container\. Mount a host folder .* -v \/srv\/kept:/,
  );
  assert.match(
    await notesFor(kubernetesFiles),
    /A backup .* is deleted with the container\. Give the pod a second volume/,
  );
});

test('a ConfigMap in another manifest is applied before the pods that use it', async () => {
  const [conf, ...sets] = kubernetesFiles['mq.yaml']!.split(/^---$/m);
  const { partsOf } = await runbookForFiles({ 'conf.yaml': conf!, 'mq.yaml': sets.join('---') });
  assert.deepEqual(commandsAmong(partsOf('start', 'broker-a-0')), ['kubectl apply -f conf.yaml -f mq.yaml']);
});

test('pods of one StatefulSet stop and start in the order of their numbers', async () => {
  const { files } = await runbookForFiles(controllerModeFiles(), {
    plan: 'controller-mode-from-5.1.0-aligned',
    from: '5.1.0',
  });
  const ofBrokers = files.script.filter(({ members }) => members[0]!.role === 'broker');
  const edits = editsAmong(ofBrokers.flatMap(({ hand }) => hand.flatMap(({ parts }) => parts)));
  assert.deepEqual(
    edits.map((line) => line.replace(/^\S+ /, '')),
    ['replicas: 1', 'replicas: 0', 'image: apache/rocketmq:5.3.3', 'replicas: 1', 'replicas: 2'],
  );
});

test('the running release is detected from the image tag', async () => {
  const brokers = (await serversIn(controllerModeFiles())).filter(({ role }) => role === 'broker');
  const { target, origin } = runningRelease(brokers.map(({ file }) => file));
  assert.deepEqual([target.name, target.rocketmq], ['reference:new as 5.1.0', '5.1.0']);
  assert.match(origin!, /^The image of broker-a-0 in mq\.yaml:\d+ is release 5\.1\.0/);
  const run = (plan: string) => assertRunnableOnOwnServer({ target, origin }, readPlan(plan), 'npm run rehearse');
  assert.throws(() => run('controller-mode-from-5.1.0'), /SetupError: .* behaves as 5\.3\.3, and cannot run the plan/);
  run('fixed-roles');
  assert.equal(runningRelease([]).target.name, 'reference:old');
});
