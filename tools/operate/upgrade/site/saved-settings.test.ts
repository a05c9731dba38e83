import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { folderWith, readDeploymentIn } from '../../../model/deployment/folder.fixture.ts';
import { releaseCommentLine } from '../../../model/deployment/read/saved-release.ts';
import { diagnose } from '../../doctor/diagnose.ts';
import { dryRunOf } from '../testing/dry-run.fixture.ts';

const manifest = readFileSync(path.join(import.meta.dirname, 'cases/name-from-the-pod/mq.yaml'), 'utf8');
const opaque = manifest.replace(/part-\S+"/, '$(lookup)"');
const pods = ['slaves-1', 'masters-0', 'masters-1', 'slaves-0'];
const release = releaseCommentLine('5.3.4');
const upgrade = { to: '5.5.1', goal: 'new-release' };

const settingsOf = (pod: string, i: number) => `brokerName=part-${pod.at(-1)}
brokerIP1=10.8.0.${i + 1}
brokerIP2=10.8.0.${i + 1}
namesrvAddr=10.4.0.1:9876;10.4.0.2:9876
storePathRootDir=/home/rocketmq/store
slaveReadEnable=true
${pod.startsWith('slaves') ? 'brokerId=1\nbrokerRole=SLAVE\n' : ''}`;
const nameOf = (i: number) => `broker-10.8.0.${i + 1}.conf`;
const saved = Object.fromEntries(pods.map((pod, i) => [`saved/${nameOf(i)}`, settingsOf(pod, i) + release]));

async function read(files: Record<string, string>) {
  await using folder = await folderWith(files);
  return readDeploymentIn(folder.base, { paths: ['.'] });
}

function assertPodSteps({ printed }: { printed: string }): void {
  const deleted = new Set(printed.match(/(?<=kubectl delete pod )(masters|slaves)-\d/g));
  assert.deepEqual([...deleted], ['slaves-0', 'masters-0', 'slaves-1', 'masters-1']);
  assert.doesNotMatch(printed, /10\.8\.0\.\d:/, 'a recreated pod has another address');
}

test('saved settings and a manifest give the steps for each pod', async () => {
  await assert.rejects(dryRunOf({ 'mq.yaml': manifest }, upgrade), /with these files and the folder/);
  const files = { 'mq.yaml': manifest, ...saved };
  assertPodSteps(await dryRunOf(files, upgrade));
  const { deployment, clusters, leftOut } = await read(files);
  const inOrder = deployment.brokers.toSorted((a, b) => a.path.localeCompare(b.path));
  assert.deepEqual(
    inOrder.map(({ facts }) => facts.workload?.name),
    pods,
  );
  assert.deepEqual(leftOut, []);
  assert.deepEqual(
    diagnose(...clusters).flatMap(({ severity, text }) => (severity === 'error' ? text : [])),
    [],
  );
});

test('pods that the settings do not tell apart need --host, or files with their names', async () => {
  const files = { 'mq.yaml': opaque, ...saved };
  await assert.rejects(dryRunOf(files, upgrade), /masters-0, masters-1\. .*--host FILE=masters-0/);
  assertPodSteps(await dryRunOf(files, { ...upgrade, host: pods.map((pod, i) => `${nameOf(i)}=${pod}`) }));
  const copies = Object.fromEntries(pods.map((pod, i) => [`${pod}.conf`, settingsOf(pod, i)]));
  assertPodSteps(await dryRunOf({ 'mq.yaml': opaque, ...copies }, upgrade));
});

test('a pod without saved settings is named in the refusal', async () => {
  const files = { 'mq.yaml': manifest, ...Object.fromEntries(Object.entries(saved).slice(1)) };
  await assert.rejects(dryRunOf(files, upgrade), /belongs to slaves-1\./);
});

test('a change of settings goes into the manifest, not into the saved file', async () => {
  const { printed, written } = await dryRunOf(
    { 'mq.yaml': manifest, ...saved },
    { ...upgrade, configure: ['fileReservedTime=96'] },
  );
  assert.match(printed, /reaches only slaves-0/);
  assert.deepEqual(
    [...written.keys()].filter((name) => name.startsWith('new-conf')),
    [],
  );
});

test('a StatefulSet with several groups is not scaled down to stop one of them', async () => {
  const options = { from: '4.9.7', to: '5.5.1', goal: 'controller-mode', controllers: 'c0,c1,c2' };
  const { printed } = await dryRunOf({ 'mq.yaml': manifest.replaceAll('5.3.4', '4.9.7'), ...saved }, options);
  assert.match(printed, /How do you keep one pod of masters stopped/);
  assert.doesNotMatch(printed, /replicas: 0/);
});

test('NameServers that are in both sources count once', async () => {
  const namesrvs = Object.fromEntries([1, 2].map((i) => [`saved/namesrv-10.4.0.${i}.conf`, 'listenPort=9876\n']));
  for (const command of ['mqnamesrv', '/run.sh']) {
    const containers = `[{name: namesrv, image: "apache/rocketmq:5.3.4", command: [sh, ${command}]}]`;
    const set = `apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: names}\nspec: {replicas: 2, template: {spec: {containers: ${containers}}}}\n`;
    const { deployment } = await read({ 'mq.yaml': `${manifest}---\n${set}`, ...saved, ...namesrvs });
    assert.deepEqual(
      deployment.namesrvs.map(({ facts }) => facts.workload?.replicas),
      [2],
    );
  }
});

test('saved settings and a Compose file give the steps for each service', async () => {
  const services = pods.map(
    (pod) =>
      `  ${pod}: {image: "apache/rocketmq:5.3.4", command: sh mqbroker -c /gen/b.conf, volumes: ["gen:/gen", "${pod}:/home/rocketmq/store"]}\n`,
  );
  const host = pods.map((pod, i) => `${nameOf(i)}=${pod}`);
  const { printed } = await dryRunOf(
    { 'compose.yaml': `services:\n${services.join('')}`, ...saved },
    { ...upgrade, host },
  );
  assert.match(printed, /docker compose .*up .*slaves-1/);
});

test('saved settings and a unit give the steps for a template with a condition', async () => {
  const files = {
    'role/broker.conf.j2': 'brokerName={{ group }}\n{% if slave %}\nbrokerId=1\n{% endif %}\n',
    'role/mq.service': '[Service]\nExecStart=/opt/rocketmq-5.3.4/bin/mqbroker -c /etc/mq/broker.conf\n',
  };
  const { printed } = await dryRunOf({ ...files, ...saved }, upgrade);
  assert.match(printed, /On 10\.8\.0\.4, stop[^[]*systemctl stop mq/);
});

test('an assumed number of pods is an open decision, and is refused if more brokers run', async () => {
  const unsized = { 'mq.yaml': manifest.replaceAll('  replicas: 2\n', '') };
  await assert.rejects(dryRunOf({ ...unsized, ...saved }, upgrade), /belongs to no pod\. .*Set replicas of masters/);
  const ofFirstGroup = Object.fromEntries(Object.entries(saved).filter(([, text]) => text.includes('part-0')));
  const { printed } = await dryRunOf({ ...unsized, ...ofFirstGroup }, upgrade);
  assert.match(printed, /^- How many pods does masters have now\? The steps assume 1,.*\(upgrade\/pod-count\)$/m);
});
