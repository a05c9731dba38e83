import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { folderWith } from '../../model/deployment/folder.fixture.ts';
import { readDeployment, type DeploymentRequest } from '../../model/deployment/read/read-deployment.ts';
import { readRuleReferences } from '../../cli/doctor/references.ts';
import { diagnose } from './diagnose.ts';
import { renderJson } from './output/render-machine.ts';
import { addUnresolvedToUnchecked } from './unresolved-values.ts';
import { notCheckedLines } from './output/not-checked.ts';

const sample = (file: string) => readFileSync(path.join(import.meta.dirname, 'testing/cases', file), 'utf8');

async function check(files: Record<string, string>, request: Partial<DeploymentRequest> = {}) {
  await using folder = await folderWith(files);
  const all = { base: folder.base, paths: ['.'], ...request };
  const read = addUnresolvedToUnchecked(readDeployment(all));
  const findings = diagnose(...read.clusters);
  return {
    read,
    errors: findings
      .filter(({ severity }) => severity === 'error')
      .map(({ rule, caseName }) => `${rule.id}/${caseName}`),
    of: (id: string) => findings.find(({ rule }) => rule.id === id)!,
  };
}

test('a volume that misses the store is an error only for a known image', async () => {
  const compose = sample('93-image-of-ones-own/compose.yaml');
  const conf = { 'broker.conf': sample('93-image-of-ones-own/broker.conf') };
  const withCompose = await check({ ...conf, 'compose.yaml': compose });
  assert.deepEqual(withCompose.errors, []);
  assert.match(withCompose.of('D33').text, /assuming that rocketmq:4\.9\.7 has/);
  assert.match(withCompose.of('D33').about.remedy, /^First .* If the assumption holds, do the following\. /);
  const known = await check({ ...conf, 'compose.yaml': compose.replaceAll('rocketmq:4', 'apache/rocketmq:4') });
  assert.deepEqual(known.errors, ['D33/missed']);
});

test('a configuration file that a custom image may contain is not an error', async () => {
  const compose = (image: string) => ({
    'compose.yaml': `services:\n  b:\n    image: ${image}\n    command: mqbroker -n 10.0.0.1:9876 -c /etc/own.conf\n`,
  });
  assert.deepEqual((await check(compose('registry.example.org/rocketmq:4.9.7'))).errors, []);
  assert.equal((await check(compose('apache/rocketmq:4.9.7'))).errors.length, 1);
});

const master = 'brokerName=a\nbrokerRole=SYNC_MASTER\nbrokerIP1=10.0.0.1\nnamesrvAddr=10.0.0.9:9876\n';
const slave = 'brokerName=a\nbrokerId=1\nbrokerRole=SLAVE\nbrokerIP1=10.0.0.2\nnamesrvAddr=10.0.0.9:9876\n';

test('a problem specific to 5.x is an error only if the release is given or implied by a key', async () => {
  const files = { 'broker-a.conf': master, 'broker-s.conf': slave };
  const assumed = await check(files);
  assert.deepEqual(assumed.errors, []);
  assert.match(assumed.of('D18').text, /assuming that the release is 5\.3\.3\)$/);
  assert.deepEqual((await check(files, { versions: ['5.3.3'] })).errors, ['D18/waits-for-nobody']);
  const implied = await check({ ...files, 'broker-a.conf': `${master}totalReplicas=2\n` });
  assert.deepEqual(implied.errors, ['D18/waits-for-nobody']);
});

test('a port collision is an error only if the shared host is given', async () => {
  const broker = (name: string) => `brokerName=${name}\nnamesrvAddr=127.0.0.1:9876\nstorePathRootDir=/data/${name}\n`;
  const files = { 'broker-a.conf': broker('a'), 'broker-b.conf': broker('b') };
  const inferred = await check(files);
  assert.deepEqual(inferred.errors, []);
  assert.match(inferred.of('D13').text, /assuming that .* same host/);
  const named = await check(files, { hosts: ['broker-a.conf=mq', 'broker-b.conf=mq'] });
  assert.ok(named.errors.includes('D13/between'));
});

test('files that pods may read are not assumed to share a host', async () => {
  const [a, s] = ['broker-a', 'broker-a-s'].map((name) => sample(`95-configmap-from-files/conf/${name}.properties`));
  const files = { 'k8s.yaml': sample('95-configmap-from-files/brokers.yaml'), 'm.properties': a!, 's.properties': s! };
  const { errors, of } = await check(files);
  assert.deepEqual(errors, []);
  assert.match(of('D13').text, /assuming that the file is not the one that a container/);
});

const chart = sample('94-completed-at-the-start/rendered.yaml');

test('a key that a script may add is not missing, and a wrong line in its input is a warning', async () => {
  const { errors, read } = await check({ 'mq.yaml': chart.replace(/ +controllerAddr.*\n/, '') });
  assert.deepEqual(errors, []);
  assert.match(read.leftOut.at(-1)!.why, /^cannot be determined from these files: .*brokerName/);
  const wrong = await check({ 'mq.yaml': chart.replace('SyncStateSet = true', 'SyncStateSet = yes') });
  assert.deepEqual(wrong.errors, []);
  assert.match(wrong.of('D6').text, /yes.*assuming that commands such as mq\.yaml:\d+ do not change/);
});

test('the configuration of a role that no pod runs is not treated as a server', async () => {
  const documents = chart.split('---\n').filter((text) => !text.includes('name: ctl }'));
  const { read } = await check({ 'mq.yaml': documents.join('---\n') });
  assert.deepEqual(read.deployment.controllers, []);
  assert.match(read.leftOut[0]!.why, /no container runs a controller/);
});

test('an array whose indexes are uncertain is listed as not checked', async () => {
  const script = sample('96-hosts-in-an-array/install.sh').replace('HOSTS=(', 'HOSTS=($MORE ');
  const { errors, read } = await check({ 'install.sh': script });
  assert.deepEqual(errors, []);
  assert.equal(read.leftOut.length, 1);
  assert.match(read.leftOut[0]!.why, /namesrvAddr, controllerAddr/);
});

test("a template resolves host and group variables with Ansible's precedence", async () => {
  const { read } = await check({
    hosts: '[brokers]\nmq1 id=1\nmq2\n[mq:children]\nbrokers\n[mq:vars]\nid=7\nname=x\n',
    'group_vars/brokers.yml': 'name: a\n',
    'templates/broker.conf.j2': 'brokerName={{ name }}\nbrokerId={{id}}\nnamesrvAddr={{ all | join(";") }}\n',
  });
  const values = read.deployment.files.map((file) => [
    file.facts.host,
    file.text('brokerName'),
    file.number('brokerId'),
  ]);
  assert.deepEqual(values, [
    ['mq1', 'a', 1],
    ['mq2', 'a', 7],
  ]);
  assert.match(read.leftOut[0]!.why, /files: namesrvAddr$/);
});

test("a child group's variables override its parent's, and those of sibling groups apply by name", async () => {
  const members = '[brokers]\nh\n[site_b]\nh\n[site_a]\nh\n[brokers:children]\nsite_a\nsite_b\n';
  const { read } = await check({
    hosts: `${members}[brokers:vars]\nrole=parent\n[site_a:vars]\nrole=child\nzone=a\n[site_b:vars]\nzone=b\n`,
    'templates/broker.conf.j2': 'brokerName={{ role }}-{{ zone }}\nbrokerId=0\n',
  });
  // `ansible-inventory` 2.19 gives these values for this inventory.
  assert.equal(read.deployment.files[0]!.text('brokerName'), 'child-b');
});

test('a long list of unchecked items is grouped by reason and truncated', () => {
  const items = (why: (i: number) => string) =>
    Array.from({ length: 123 }, (_, i) => ({ path: `${i}.conf`, line: 1, why: why(i) }));
  assert.deepEqual(notCheckedLines(items(() => 'unused')), [
    'Not checked: 0.conf, 1.conf, 2.conf and 120 more (unused)',
    '--json lists them all.',
  ]);
  assert.deepEqual(notCheckedLines(items(String)).slice(10), ['Not checked: 113 more. --json lists them all.']);
});

test('a finding depends on every assumed key that its rule reads, whether or not it names the key', async () => {
  const conf = (lines: string) => `brokerName=a\nnamesrvAddr=10.0.0.9:9876\n${lines}`;
  const script = (id: string) => ({
    'install.sh': `cat > broker.conf <<EOF\n${conf(`brokerRole=SLAVE\nenableControllerMode=${id}\nbrokerId=0\n`)}EOF\n`,
  });
  const certain = await check(script('false'), { versions: ['5.3.3'] });
  assert.deepEqual(certain.errors, ['D8/slave-id']);
  const assumed = await check(script('$MODE'), { versions: ['5.3.3'] });
  assert.deepEqual(assumed.errors, []);
  assert.match(assumed.of('D8').assumption!, /^enableControllerMode is not set/);
});

test('the JSON output has the origin of each fact', async () => {
  const origins = async (lines: string, versions: string[]) => {
    const { read } = await check({ 'install.sh': `cat > broker.conf <<EOF\n${lines}\nEOF\n` }, { versions });
    return (JSON.parse(renderJson(read, [], readRuleReferences())) as { files: { origins: unknown }[] }).files[0]!
      .origins;
  };
  assert.deepEqual(await origins('brokerName=$NAME\nnamesrvAddr=127.0.0.1:9876\nlistenPort=x', []), {
    version: 'assumed',
    host: 'assumed',
    settings: { brokerName: 'assumed', namesrvAddr: 'read', listenPort: 'default' },
    otherSettings: 'default',
  });
  assert.partialDeepStrictEqual(await origins('brokerName=a\nbrokerIP1=10.0.0.1', ['5.3.3']), {
    version: 'read',
    host: 'read',
  });
});

const service = (more: string) =>
  `services:\n  b:\n    image: apache/rocketmq:5.3.3\n    command: sh mqbroker -n 10.0.0.9:9876\n    ${more}\n`;

test('a published broker without brokerIP1 fails only for remote clients', async () => {
  const { errors, of } = await check({ 'compose.yaml': service("ports: ['10911:10911']") });
  assert.deepEqual(errors, []);
  assert.match(of('D30').assumption!, /^clients connect from another host/);
});

test('a wrong owner of a mounted folder is not an error, because it may differ on the host', {
  skip: process.platform !== 'linux' && 'run on Linux',
}, async () => {
  const { errors, of } = await check({
    'compose.yaml': service("volumes: ['./store:/home/rocketmq/store']"),
    'store/lock': '',
  });
  assert.deepEqual(errors, []);
  assert.match(of('D33').assumption!, /same owners/);
});

test('a file named like a ConfigMap entry may be its copy, so clashes with it are not errors', async () => {
  const conf = `${master.replace('SYNC_', 'ASYNC_')}storePathRootDir=/data\n`;
  const map = `apiVersion: v1\nkind: ConfigMap\nmetadata: { name: mq }\ndata:\n  broker.conf: |\n${conf.replaceAll(/^(?=.)/gm, '    ')}`;
  assert.deepEqual((await check({ 'mq.yaml': map, 'broker.conf': conf })).errors, []);
  assert.notDeepEqual((await check({ 'mq.yaml': map, 'broker-2.conf': conf })).errors, []);
});

test('an early operator derives the roles from replicationMode', async () => {
  const resource = (more: string) => ({
    'broker.yaml': `apiVersion: rocketmq.apache.org/v1alpha1\nkind: Broker\nmetadata: { name: b }\nspec:\n  size: 1\n  replicaPerGroup: 1\n  storageMode: StorageClass\n  nameServers: 10.0.0.9:9876\n  brokerImage: own/rocketmq-broker:4.5.0\n${more}`,
  });
  const { errors, read } = await check(resource('  replicationMode: SYNC\n'));
  assert.deepEqual(errors, []);
  assert.deepEqual(
    read.deployment.brokers.map((broker) => broker.text('brokerRole')),
    ['SYNC_MASTER', 'SLAVE'],
  );
  assert.match((await check(resource(''))).errors[0]!, /^D48/);
});

const runNamesrv = (options: string) => `docker run ${options} -p 9876:9876 apache/rocketmq:5.3.3 sh mqnamesrv\n`;

test('identical docker run commands with the same name count as one container', async () => {
  const count = async (second: string) =>
    (await check({ 'start.sh': runNamesrv('-d --name a') + runNamesrv(second) })).read.deployment.workloads.length;
  assert.deepEqual([await count('-it --name a'), await count('-d --name b')], [1, 2]);
});

test('a NameServer whose configuration is in its image still counts with its published port', async () => {
  const files = { 'start.sh': runNamesrv('--name a'), 'broker.conf': 'brokerName=a\nnamesrvAddr=10.0.0.9:29876\n' };
  assert.deepEqual((await check(files, { byRole: { broker: ['broker.conf'] }, paths: ['start.sh'] })).errors, [
    'D28/other-port',
  ]);
  const withOwnImage = {
    ...files,
    'start.sh': `${files['start.sh']}docker run --name b -p 29876:9876 own/rocketmq-namesrv:5.3.3\n`,
  };
  assert.deepEqual(
    (await check(withOwnImage, { byRole: { broker: ['broker.conf'] }, paths: ['start.sh'] })).errors,
    [],
  );
});

test('a Compose file with template syntax is reported as a template', async () => {
  const template = service('volumes:\n      - {{ data }}/store:/home/rocketmq/store');
  await assert.rejects(check({ 'compose.yaml': template }), /compose\.yaml:6: it is a template/);
});

test('a limit that a script fills in may be far above its default', async () => {
  const settings = 'brokerName=a\nmessageDelayLevel=1s 30d\nfileReservedTime=';
  const errorsWith = async (hours: string) => {
    const script = `cat > broker.conf <<EOF\n${settings}${hours}\nEOF\nsh bin/mqbroker -n mq:9876 -c broker.conf\n`;
    return (await check({ 'start.sh': script }, { versions: ['5.3.3'] })).errors;
  };
  assert.deepEqual([await errorsWith('72'), await errorsWith('$HOURS')], [['D81/level'], []]);
});
