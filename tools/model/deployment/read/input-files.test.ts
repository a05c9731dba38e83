import assert from 'node:assert/strict';
import { readFileSync, symlinkSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { gzipSync } from 'node:zlib';
import { execaSync } from 'execa';
import { readRuleReferences } from '../../../cli/doctor/references.ts';
import { projectRoot } from '../../../base/paths/project-root.ts';
import { inputLimits, formatByteLimit } from '../../../base/input/input-limits.ts';
import { folderWith, readDeploymentIn } from '../folder.fixture.ts';
import { renderGithub, renderJson } from '../../../operate/doctor/output/render-machine.ts';
import { renderText } from '../../../operate/doctor/output/render-text.ts';

const namesrv = { 'namesrv.conf': 'listenPort=9876\n' };
const service = '{ image: "apache/rocketmq:5.3.3", command: sh mqnamesrv }';
const manifest = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: rocketmq}\ndata: {broker.conf: brokerName=a}\n';
const lines = (count: number, line: (i: number) => string) =>
  Array.from({ length: count }, (_, i) => line(i)).join('\n');
const nine = (text: string) => Array.from({ length: 9 }, () => text).join(', ');

const skipped: Record<string, [file: string, content: string | Uint8Array, why: RegExp]> = {
  'a large manifest': ['all.yaml', manifest.padEnd(inputLimits.deploymentBytes + 1), /larger than the limit of 16 MiB/],
  'a large configuration': ['broker.conf', 'a='.padEnd(inputLimits.settingsBytes + 1, 'x'), /larger than .* 1 MiB/],
  'a configuration of too many lines': ['broker.conf', lines(2001, (i) => `k${i}=1`), /limit of 2000 settings/],
  'a binary file': ['broker.conf', gzipSync(lines(5000, (i) => `k${i * i}=1`)), /not a text file/],
  'deeply nested YAML': ['all.yaml', `${manifest}x: ${'['.repeat(100_000)}`, /nested deeper than the limit of 64/],
  'YAML that aliases nest deeply': [
    'all.yaml',
    `${manifest}x: &a0 []\n${lines(70, (i) => `x${i}: &a${i + 1} [*a${i}]`)}`,
    /nested deeper/,
  ],
  'YAML whose aliases multiply': [
    'all.yaml',
    `${manifest}x: &a0 []\n${lines(9, (i) => `x${i}: &a${i + 1} [${nine(`*a${i}`)}]`)}`,
    /aliases expand to more than/,
  ],
  'a list that contains itself': ['all.yaml', `&a\n${manifest}items: [{ <<: *a }]`, /\*a is inside its own anchor/],
};

for (const [what, [file, content, why]] of Object.entries(skipped))
  test(`${what} is skipped in a folder, and rejected when named explicitly`, async () => {
    await using folder = await folderWith({ ...namesrv, [file]: content });
    const { leftOut } = readDeploymentIn(folder.base, { paths: ['.'] });
    assert.deepEqual(
      leftOut.map((entry) => entry.path),
      [file],
    );
    assert.match(leftOut[0]!.why, why);
    assert.throws(() => readDeploymentIn(folder.base, { paths: [file] }), { name: 'SetupError', message: why });
  });

test('entries that a folder search cannot read are reported with the reason', async () => {
  const tooDeep = 'd/'.repeat(inputLimits.nesting + 1);
  await using folder = await folderWith({
    [`${'a/'.repeat(7)}broker.conf`]: 'brokerName=a',
    [`${tooDeep}broker.conf`]: 'brokerName=b',
    '.deploy/broker.conf': 'brokerName=c',
    '.git/broker.conf': 'brokerName=d',
    '.empty/README': '',
  });
  execaSync('mkfifo', ['pipe'], { cwd: folder.base });
  symlinkSync('pipe', path.join(folder.base, 'broker-x.conf'));
  symlinkSync('loop.yaml', path.join(folder.base, 'loop.yaml'));
  const { deployment, leftOut } = readDeploymentIn(folder.base, { paths: ['.'] });
  assert.deepEqual(
    deployment.files.map((file) => file.text('brokerName')),
    ['a'],
  );
  assert.deepEqual(Object.fromEntries(leftOut.map((entry) => [entry.path, entry.why])), {
    'broker-x.conf': 'it is not a regular file',
    [tooDeep.slice(0, -1)]: 'it is more than 64 folders deep',
    'loop.yaml': 'its symbolic links form a loop',
    '.deploy': 'it is a hidden folder: specify it explicitly to check it',
  });
});

test('the summary says that the check is incomplete', async () => {
  await using folder = await folderWith({ ...namesrv, 'all.yaml': `${manifest}x: [` });
  const found = readDeploymentIn(folder.base, { paths: ['.'] });
  const text = renderText(found, [], readRuleReferences(), { colour: false, columns: 120 });
  assert.match(
    text,
    /^Not checked: all\.yaml:5 .*\n\nResult: 1 file: no findings\. The check is incomplete: 1 item was not/,
  );
  assert.match(renderGithub([], found.leftOut), /^::warning title=The check is incomplete::Not checked: all\.yaml/);
  assert.equal((JSON.parse(renderJson(found, [], readRuleReferences())) as { complete: boolean }).complete, false);
});

test('a manifest larger than 2 MB is read completely', async () => {
  await using folder = await folderWith({ 'all.yaml': `#${'x'.repeat(3_000_000)}\n${manifest}` });
  assert.equal(readDeploymentIn(folder.base, { paths: ['.'] }).deployment.files[0]!.text('brokerName'), 'a');
});

test('nested YAML merges and files that include each other repeatedly are read once', async () => {
  const merges = lines(20, (i) => `x-${i + 1}: &l${i + 1} { <<: [${nine(`*l${i}`)}] }`);
  await using folder = await folderWith({
    'compose.yaml': `include: [${nine('a/more.yaml')}]\nx-0: &l0 ${service}\n${merges}\nservices:\n  namesrv: *l20`,
    'a/more.yaml': `include: [${nine('../compose.yaml')}, gone.yaml]\nservices:\n  second: ${service}`,
  });
  const { deployment, leftOut } = readDeploymentIn(folder.base, { paths: ['compose.yaml'] });
  assert.deepEqual(
    deployment.workloads.map(({ name }) => name),
    ['second', 'namesrv'],
  );
  assert.deepEqual(
    leftOut.map((entry) => entry.path),
    ['a/gone.yaml'],
  );
});

test('a manifest without a .yaml name is rejected instead of being read as a properties file', async () => {
  await using folder = await folderWith({ stdin: manifest });
  assert.throws(() => readDeploymentIn(folder.base, { paths: ['stdin'] }), /stdin is a manifest or a Compose file/);
});

test('a script with CR line endings and no-break spaces is parsed', async () => {
  await using folder = await folderWith({
    'start.sh': 'cd /opt\rsh\u00a0mqbroker -c b.conf\r',
    'b.conf': 'brokerName=a',
  });
  assert.equal(readDeploymentIn(folder.base, { paths: ['.'] }).deployment.files[0]!.facts.start?.line, 2);
});

test('the documentation lists every limit', () => {
  const page = readFileSync(path.join(projectRoot, 'docs/reference/doctor.md'), 'utf8');
  const section = page.split('## Input files')[1]!.split('\n## ')[0]!;
  assert.deepEqual(
    [...section.matchAll(/\| (\d[^|]*) \|$/gm)].map(([, limit]) => limit),
    Object.entries(inputLimits).map(([name, limit]) =>
      name.endsWith('Bytes') ? formatByteLimit(limit) : String(limit),
    ),
  );
});
