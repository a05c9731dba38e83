import assert from 'node:assert/strict';
import { test } from 'node:test';
import { commandsAmong, editsAmong, runbookForFiles } from '../../testing/cases.fixture.ts';
import { composeFiles, controllerModeFiles, kubernetesFiles } from '../../testing/containers.fixture.ts';
import { type Files, planForFiles } from '../../testing/planned.fixture.ts';
import { dataLossDangers } from './kept-data.ts';

const dangers = async (files: Files) => dataLossDangers(await planForFiles(files, 'fixed-roles')).join('\n');

async function assertDangers(cases: readonly (readonly [Files, RegExp | null])[]): Promise<void> {
  for (const [files, expected] of cases) {
    const found = await dangers(files);
    assert.match(found, expected ?? /^$/, `${JSON.stringify(files)}\n${found}`);
    if (expected !== null) assert.match(found, /^Do not begin yet: [^\n]*$/);
  }
}

const conf = (store: string) =>
  `brokerName=a\nbrokerIP1=10.0.0.1\nnamesrvAddr=10.0.0.9:9876\nstorePathRootDir=${store}\n`;
const run = (options: string, before = '', store = '/store'): Files => ({
  'a.conf': conf(store),
  'run.sh': `V=4.9.7\n${before}\ndocker run -d --name a -v ./a.conf:/a.conf ${options} apache/rocketmq:$V sh mqbroker -c /a.conf\n`,
});

test('with docker run, a store is safe only on a named volume or a host folder', async () => {
  await assertDangers([
    [run('-v data:/store'), null],
    [run('--rm -v /srv/data:/store'), null],
    [run('-v /store'), /anonymous volume, and the new container.*: a \(\/store\)/],
    [run('--mount type=volume,dst=/store'), /anonymous volume/],
    [run('-v data:/store -v /store/commitlog'), /anonymous volume.*: a \(\/store\/commitlog\)/],
    [run('--rm -v /store'), /deletes when it stops .* --volumes-from/],
    [run('--rm'), /as soon as the container stops(?!.*docker cp)/],
    [run('-v data:/store --tmpfs /store/consumequeue:size=1g'), /as soon as the container stops/],
    [run('--mount src=m,dst=/store,volume-opt=type=tmpfs'), /as soon as the container stops/],
    [run('-v data-$V:/store'), /depends on the release/],
    [run('-v "$(mktemp -d)":/store'), /on each run of the script/],
    [run('-v data:/store', '', 'store'), /relative path/],
  ]);
});

test('no docker rm is printed for a container started with --rm', async () => {
  const { partsOf } = await runbookForFiles(run('--rm -v data:/store'));
  assert.deepEqual(commandsAmong(partsOf('start', 'a')), ['bash ./run.sh']);
});

test('a script or unit that deletes the store is reported as a danger', async () => {
  const unit = (line: string, store: string): Files => ({
    'a.conf': conf(store),
    'a.service': `[Service]\n${line}\nExecStart=/opt/mq/bin/mqbroker -c /etc/a.conf\n`,
  });
  await assertDangers([
    [run('-v data:/store', 'docker volume rm data'), /can delete the data of a server: a \(run\.sh:2\)/],
    [run('-v data:/store', 'docker system prune -f --volumes'), /run\.sh:2/],
    [run('-v $PWD/data:/store', 'rm -rf ./data/*'), /run\.sh:2/],
    [run('-v /srv/data:/store', 'docker rm -f a; docker volume rm logs; rm -rf /srv/logs /srv/data/lock'), null],
    [unit('ExecStartPre=/bin/rm -rf /data', '/data/store'), /a\.service:2/],
    [unit('PrivateTmp=true', '/tmp/store'), /systemd deletes this data/],
    [unit('RuntimeDirectory=mq', '/run/mq/store'), /systemd deletes this data/],
    [unit('PrivateTmp=true', '/data/store'), null],
  ]);
});

test('a Compose store on tmpfs is reported as a danger', async () => {
  const compose = (from: string, to: string) => ({
    ...composeFiles,
    'compose.yaml': composeFiles['compose.yaml']!.replace(from, to),
  });
  await assertDangers([
    [compose('broker-a: {}', 'broker-a: { driver_opts: { type: tmpfs, device: tmpfs } }'), /in memory.*: broker-a \(/],
    [compose('  broker-a:\n', '$&    tmpfs: /home/rocketmq/store/commitlog\n'), /in memory/],
  ]);
});

const manifest = (from: string | RegExp, to: string, files = kubernetesFiles): Files => ({
  'mq.yaml': files['mq.yaml']!.replaceAll(from, to),
});
const onVolume = (volume: string) => manifest(/\]\n +volumeClaimTemplates.*/g, `, { name: data, ${volume} }]`);
const policy = (retention: string, files?: Files) =>
  manifest('  template:', `  persistentVolumeClaimRetentionPolicy: { ${retention} }\n$&`, files);
const inFolderOf = (field: string) =>
  manifest(
    'mountPath: /data }]',
    `mountPath: /data, subPathExpr: $(ID) }]\n          env: [{ name: ID, valueFrom: { fieldRef: { fieldPath: ${field} } } }]`,
  );

test("a pod's store is safe only on a volume claim that outlives the pod", async () => {
  await assertDangers([
    [onVolume('persistentVolumeClaim: { claimName: data }'), null],
    [onVolume('ephemeral: { volumeClaimTemplate: {} }'), /deleted with its container/],
    [onVolume('csi: { driver: local }'), /inline CSI volume/],
    [inFolderOf('metadata.name'), null],
    [inFolderOf('metadata.uid'), /named after its pod/],
    [policy('whenDeleted: Delete'), null],
    [policy('whenScaled: Delete'), null],
  ]);
});

test('volume claims are retained in the preparation if the steps scale down, but not if they only delete pods', async () => {
  const { preparation, runbook } = await runbookForFiles(policy('whenScaled: Delete'));
  assert.match(runbook.decisions.join('\n'), /whenScaled: Delete.*: broker-a-0 \(\/data\/store\), broker-a-s-0 /);
  assert.equal(editsAmong(preparation).filter((line) => line.endsWith('Policy: { whenScaled: Retain }')).length, 3);
  assert.ok(commandsAmong(preparation).includes('kubectl apply -f mq.yaml'));
  const elected = policy('whenScaled: Delete', controllerModeFiles());
  const oneByOne = await runbookForFiles(elected, { plan: 'elected-roles', from: '5.1.4' });
  assert.doesNotMatch(oneByOne.runbook.decisions.join('\n'), /whenScaled/);
  const together = await runbookForFiles(elected, { plan: 'controller-mode-from-5.1.0-aligned', from: '5.1.0' });
  assert.match(together.runbook.decisions.join('\n'), /whenScaled: Delete/);
});

test('an operator-managed broker on a hostPath volume must be pinned to a node', async () => {
  const broker = (more: string): Files => ({
    'mq.yaml': `apiVersion: rocketmq.apache.org/v1alpha1\nkind: Broker\nmetadata: { name: b }\nspec: { size: 1, nameServers: "ns:9876", brokerImage: "a/rocketmq-broker:4.9.7", storageMode: HostPath, hostPath: /data${more} }\n`,
  });
  await assertDangers([
    [broker(''), /hostPath volume/],
    [broker(', nodeSelector: { kubernetes.io/hostname: n1 }'), null],
  ]);
});

test('a default store that a missing environment file may move is still a danger, which names the file', async () => {
  const configured = run('--env-file a.env -v data:/data/store');
  const byDefault = { ...configured, 'a.conf': conf('').replace('storePathRootDir=\n', '') };
  await assertDangers([
    [byDefault, /\(\/home\/rocketmq\/store\)\. This assumes that -Duser\.home is not set in a\.env.*docker cp/],
    [{ ...byDefault, 'a.env': 'JAVA_OPT_EXT=-Duser.home=/data\n' }, null],
    [configured, /\(\/store\)\. For one container/],
  ]);
});
