// Uncertainty about one file or value, and the layout of the output, must not hide other findings.
import assert from 'node:assert/strict';
import path from 'node:path';
import { test } from 'node:test';
import { readRuleReferences } from '../../../cli/doctor/references.ts';
import { Deployment } from '../../../model/deployment/deployment.ts';
import { folderWith, readDeploymentIn } from '../../../model/deployment/folder.fixture.ts';
import { diagnose } from '../diagnose.ts';
import { renderText } from '../output/render-text.ts';
import { severities } from '../rule.ts';
import { cases } from './cases.fixture.ts';

const references = readRuleReferences();
const plain = { colour: false, columns: 200 };
const lines = (...all: readonly string[]) => `${all.join('\n')}\n`;

/** Each finding as `severity rule/case file`, without the release's known issues. */
async function findingsIn(files: Record<string, string>): Promise<string[]> {
  await using folder = await folderWith(files);
  const { clusters } = readDeploymentIn(folder.base, { paths: ['.'], versions: ['5.3.3'] });
  return diagnose(...clusters)
    .filter(({ rule }) => rule.id !== 'D19')
    .map(({ severity, rule, caseName, file }) => `${severity} ${rule.id}/${caseName} ${file}`);
}

const replica = (host: string, ...more: string[]) =>
  lines('brokerName=orders', `brokerIP1=${host}`, 'namesrvAddr=10.0.0.9:9876', 'enableControllerMode=true', ...more);
const complete = replica('10.0.0.1', 'controllerAddr=10.0.0.9:9878');
const hosts = { 'mq1/broker.conf': complete, 'mq2/broker.conf': replica('10.0.0.2') };
const missing = (severity: string) => `${severity} D4/empty mq2/broker.conf`;

test('a backup copy weakens no finding, on any host', async () => {
  const before = await findingsIn(hosts);
  assert.ok(before.includes(missing('error')));
  for (const name of [
    'mq1/broker.conf.bak20250301',
    'mq2/broker.conf.saved',
    'broker.conf~',
    'mq2/broker.conf.2025-03-01',
  ])
    assert.deepEqual(await findingsIn({ ...hosts, [name]: complete }), before, name);
});

test('an unresolved start may complete the files of its own host or below it, but not those of another host', async () => {
  const beside = (name: string) => findingsIn({ ...hosts, [name]: 'os.system("sh mqbroker " + options)\n' });
  assert.ok((await beside('mq1/bin/start.py')).includes(missing('error')));
  for (const name of ['mq2/start.py', 'start.py', 'bin/start.py'])
    assert.ok((await beside(name)).includes(missing('warning')), name);
});

test('a substitution of one value leaves the other findings as warnings, but none about a key that it may add', async () => {
  const after = (script: string) =>
    findingsIn({ ...hosts, 'up.sh': `sed -i "${script}" mq1/broker.conf mq2/broker.conf\n` });
  const findings = await after('s/^brokerIP1=.*/brokerIP1=$1/');
  assert.ok(findings.includes(missing('warning')));
  assert.ok(findings.includes('warning D12/ha-unset mq1/broker.conf'));
  for (const script of ['1a $MORE', 's/^#listenPort.*/listenPort=$1/'])
    assert.ok(!(await after(script)).includes(missing('warning')), script);
});

test('a finding is not dropped for quoting a text that is unresolved in another file', async () => {
  const findings = await findingsIn({
    'a.conf': lines('brokerName=orders', 'namesrvAddr=10.0.0.9:9876'),
    'b.conf': lines('brokerName=payments', 'namesrvAddr=10.0.0.9:9876,10.0.0.8:9876'),
    'up.sh': 'sed -i "s/^namesrvAddr=.*/namesrvAddr=$1/" a.conf\n',
  });
  assert.ok(findings.includes('error D23/commas b.conf'));
});

test('warnings about a release are printed as warnings, before the notes', () => {
  const read = readDeploymentIn(path.join(import.meta.dirname, 'cases/warnings-inside-a-note'), {
    paths: ['.'],
    versions: ['5.3.2'],
  });
  const text = renderText(read, diagnose(...read.clusters), references, plain);
  assert.match(text.match(/^(error|warning|note)\b/gm)!.join(), /^warning,warning,warning,warning(,note)+$/);
  assert.match(
    text,
    /^warning .*\n.*slaves lose topics.*\n +effect .*\n +fix [^]*^Result: This cluster can lose data: see warning D19.*: 4 warnings, \d+ notes\.$/m,
  );
});

test('every error and warning that the summary counts is printed with its severity', () => {
  // Only cases with several findings matter here, because the output can nest one finding under another.
  for (const { bad, probes } of cases.filter(({ finds }) => finds.length > 1)) {
    const cluster = new Deployment(bad, probes);
    const findings = diagnose(cluster);
    const text = renderText({ clusters: [cluster], leftOut: [] }, findings, references, plain);
    for (const severity of severities.slice(0, 2)) {
      const printed = text.split('\n').filter((line) => line.startsWith(`${severity} `));
      assert.equal(printed.length, findings.filter((finding) => finding.severity === severity).length, text);
    }
  }
});

/** The findings about containers in a project with a DLedger member in each of the services `b0` to `b<count - 1>`. */
async function peerErrors(names: readonly string[], more = '', count = 3): Promise<string[]> {
  const peers = names.map((name, i) => `n${i}-${name}:4091${i}`).join(';');
  const ids = Array.from({ length: count }, (_, i) => i);
  const service = (i: number) =>
    `  b${i}: { image: apache/rocketmq:5.3.3, command: sh mqbroker -c /c, volumes: ['./n${i}.conf:/c'], ${more.replaceAll('#', String(i))} }`;
  const conf = (i: number) =>
    lines('brokerName=a', 'enableDLegerCommitLog=true', 'dLegerGroup=a', `dLegerPeers=${peers}`, `dLegerSelfId=n${i}`);
  const confs = Object.fromEntries(ids.map((i) => [`n${i}.conf`, conf(i)]));
  const findings = await findingsIn({ ...confs, 'compose.yaml': lines('services:', ...ids.map(service)) });
  return findings.filter((finding) => finding.includes('/container '));
}

test('a peer list that names the wrong containers is an error', async () => {
  const error = ['error D24/container n0.conf'];
  assert.deepEqual(await peerErrors(['b1', 'b0', 'b2']), error);
  assert.deepEqual(await peerErrors(['x0', 'x1', 'x2'], "ports: ['4091#:4091#']"), error);
  assert.deepEqual(await peerErrors(['b0', 'b1', 'b2'], '', 2), error);
});

test('a peer list may use any name of a container, or the name of a host that publishes the ports', async () => {
  const published = "ports: ['4091#:4091#']";
  assert.deepEqual(await peerErrors(['x0', 'X1', 'shop-b2-1'], 'container_name: x#'), []);
  assert.deepEqual(await peerErrors(['mq', 'mq', 'mq'], published), []);
  assert.deepEqual(await peerErrors(['mq0', 'mq1', 'mq2'], published, 1), []);
  assert.deepEqual(await peerErrors(['b0', 'b1', 'mq2'], published, 2), []);
  assert.deepEqual(await peerErrors(['mq0', 'mq1', 'mq2'], 'network_mode: host'), []);
  assert.deepEqual(
    await peerErrors(['x0', 'x1', 'x2'], "extra_hosts: ['x0:10.0.0.1', 'x1:10.0.0.1', 'x2:10.0.0.1']"),
    [],
  );
});
