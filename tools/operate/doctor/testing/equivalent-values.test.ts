import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { folderWith, readDeploymentIn } from '../../../model/deployment/folder.fixture.ts';
import { readAcceptances } from '../accepted.ts';
import { diagnose } from '../diagnose.ts';
import { applicableIssuesOf } from '../releases/known-issues.ts';

const textOf = (name: string) => readFileSync(path.join(import.meta.dirname, 'cases', name), 'utf8');

async function findings(files: Record<string, string>, versions: string[] = [], from: string[] = []) {
  await using folder = await folderWith(files);
  const found = diagnose(...readDeploymentIn(folder.base, { paths: ['.'], versions, from }).clusters);
  return found
    .map((finding) => `${finding.severity} ${finding.rule.id}/${finding.caseName}${finding.assumption ? '?' : ''}`)
    .join('\n');
}

const broker = 'brokerName=a\nnamesrvAddr=10.4.0.1:9876;10.4.0.2:9876\n';
const manifest = textOf('java-options/mq.yaml');

test('storeType has the same known issues in any letter case', async () => {
  const file = (i: number, type: string) =>
    textOf(`value-in-another-case/broker-${i}.conf`).replace('defaultRocksdb', type);
  const of = (type: string) => findings({ 'broker-0.conf': file(0, type), 'broker-1.conf': file(1, type) }, ['5.4.0']);
  const usual = await of('defaultRocksDB');
  assert.notEqual(await of('default'), usual);
  for (const type of ['defaultRocksdb', 'DEFAULTROCKSDB']) assert.equal(await of(type), usual);
});

const equivalents: readonly (readonly [file: string, text: string, ...spellings: string[]])[] = [
  ['broker.conf', `${broker}storePathRootDir=@`, '/tmp/store', '//tmp//store/', '/./tmp/store', '/var/../tmp/store'],
  ['broker.conf', `${broker}storePathRootDir=@`, '/data/store', '/tmp/../data/store'],
  ['tls.properties', 'tls.server.keyPath=/none.key\ntls.test.mode.enable=@', 'false', 'FALSE', 'no'],
  ['tls.properties', 'tls.server.authClient=false\ntls.server.need.client.auth=@', 'require', 'REQUIRE'],
  ['mq.yaml', manifest.replace('4000Mi', '@'), '4G', '4e9', '4000000000000m'],
  ['mq.yaml', manifest.replace('-Xmx4g', '@'), '-Xmx4g', '-Xmx4096M', '-XX:MaxHeapSize=4g', '-Xmx1g -Xmx4g'],
  ['mq.yaml', manifest.replace('-Duser.home=/home/rocketmq', '@'), '', '-Duser.home=/x -Duser.home=/home/rocketmq/'],
  [
    'mq.yaml',
    textOf('replicas-from-an-autoscaler/mq.yaml').replaceAll('securityContext: { fsGroup: 3000 }', 'hostNetwork: @'),
    'true',
    'True',
    'yes',
  ],
];

for (const [file, text, usual, ...others] of equivalents)
  test(`${others.join(' or ')} in ${file} gives the same findings as "${usual}"`, async () => {
    const of = (value: string) => findings({ 'broker.conf': broker, [file]: text.replaceAll('@', value) });
    for (const other of others) assert.equal(await of(other), await of(usual!), other);
  });

test('a controller with controllerType=jraft runs DLedger', async () => {
  assert.match(await findings({ 'controller.conf': 'controllerType=jraft\njRaftGroupId=g\n' }), /D16\/kernel/);
});

test('a store in the home folder is not split, and any other is', async () => {
  assert.doesNotMatch(await findings({ 'mq.yaml': manifest }), /D66/);
  const elsewhere = { 'mq.yaml': manifest.replace('user.home=/home/rocketmq', 'user.home=/data') };
  assert.match(await findings(elsewhere), /D66\/log-left$/m);
  assert.match(await findings(elsewhere, ['4.9.7'], ['4.9.2']), /D50\/queues-deleted/);
  const unknown = { 'broker.conf': `${broker}storePathRootDir=/home/mq/store` };
  assert.match(await findings(unknown, ['4.9.2']), /D66\/log-left\?/);
});

test('user.home is read from scripts and units', async () => {
  const start = '/opt/mq/bin/mqbroker -c /etc/broker.conf';
  const starts = {
    'start.sh': `export JAVA_OPT_EXT="-Xmx1g -Duser.home=/data"\nsh ${start}\n`,
    'inline.sh': `JAVA_OPT_EXT=-Duser.home=/data sh ${start}\n`,
    'mq.service': `[Service]\nExecStart=${start}\nEnvironment="JAVA_OPT_EXT=-Xmx1g -Duser.home=/data"\n`,
  };
  for (const [name, text] of Object.entries(starts)) {
    const files = { [name]: text, 'broker.conf': `${broker}storePathRootDir=/data/store` };
    assert.doesNotMatch(await findings(files, ['4.9.2']), /D66/, name);
    assert.doesNotMatch(await findings(files, ['4.9.7'], ['4.9.2']), /queues-deleted/, name);
  }
});

test('only the initial heap kills a broker at its start', async () => {
  assert.match(await findings({ 'mq.yaml': manifest }), /warning D47\/growth/);
  assert.match(await findings({ 'mq.yaml': manifest.replace('-Xms1g', '-Xms4g') }), /error D47\/heap/);
});

test('a disabled exporter has no issues of metrics', async () => {
  const issuesWith = async (line: string) => {
    await using folder = await folderWith({ 'broker.conf': broker + line });
    const { deployment } = readDeploymentIn(folder.base, { paths: ['.'], versions: ['5.1.4'] });
    return applicableIssuesOf(deployment).map(({ issue }) => issue.id);
  };
  const usual = await issuesWith('');
  for (const off of ['DISABLE', '0']) assert.deepEqual(await issuesWith(`metricsExporterType=${off}`), usual);
  assert.notDeepEqual(await issuesWith('metricsExporterType=PROM'), usual);
});

test('an error in YAML names the blank that causes it', async () => {
  const text = textOf('pasted-from-a-web-page/accepted.yaml');
  await using folder = await folderWith({
    'tab.yaml': text,
    'space.yaml': text.replace('\t', '\u00a0 '),
    'key.yaml': text.replace('\t', '  ').replace('- ', '- \u00a0'),
  });
  assert.throws(() => readAcceptances('tab.yaml', folder.base), /tab.yaml:2 .*indented with a tab/);
  assert.throws(() => readAcceptances('space.yaml', folder.base), /space.yaml:2 .*no-break space/);
  assert.throws(() => readAcceptances('key.yaml', folder.base), /key.yaml:1 .*no-break space/);
});
