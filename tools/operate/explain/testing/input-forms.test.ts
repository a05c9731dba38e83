import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { globSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { gzipSync } from 'node:zlib';
import { projectRoot } from '../../../base/paths/project-root.ts';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { explain, type Incident } from '../explain.ts';
import { groupSummary } from '../output/timeline-text.ts';
import { causeIds, explainFiles, verboseText } from './text.fixture.ts';
import { skipWithout } from '../../../lab/machine/needs.fixture.ts';

const golden = path.join(projectRoot, 'golden/logs/5.3.3');
const logs = globSync('**/*.log', { cwd: golden })
  .sort()
  .map((file) => ({
    file,
    host: file.split('/')[0]!,
    name: path.basename(file),
    text: readFileSync(path.join(golden, file), 'utf8'),
  }));
type Log = (typeof logs)[number];

const essence = ({ groups, notices, problems, missingLogs }: Incident) => ({
  summaries: groups.map(groupSummary),
  notices: notices.map(({ signature, match }) => `${signature.id} ${match.count}`).sort(),
  gaps: [...problems, ...missingLogs],
});
const plain = essence(await explain([golden]));

const each = (change: (log: Log) => string, name = (log: Log) => log.file) =>
  Object.fromEntries(logs.map((log) => [name(log), change(log)]));
const flat = (name: (log: Log) => string) => each(({ text }) => text, name);
const byLine = (log: Pick<Log, 'text'>, change: (line: string) => string) =>
  `${log.text.trimEnd().split('\n').map(change).join('\n')}\n`;
/** Merges the entries of all logs into one file in time order, with a prefix on each line. */
const merged = (prefix: (log: Log) => string) => ({
  'all.log': logs
    .flatMap((log) => log.text.split(/^(?=2026-)/m).map((text) => ({ log, text })))
    .sort((a, b) => a.text.slice(0, 19).localeCompare(b.text.slice(0, 19)))
    .map(({ log, text }) => byLine({ text }, (line) => prefix(log) + line))
    .join(''),
});
const stamp = '2026-12-22T08:00:00.000000000Z';

const forms: Readonly<Record<string, () => Record<string, string>>> = {
  'files named host-store.log': () => flat(({ host, name }) => `${host}-${name}`),
  'files named store.host.log': () => flat(({ host, name }) => name.replace('.', `.${host}.`)),
  'files named store.log.host': () => flat(({ host, name }) => `${name}.${host}`),
  'docker compose logs': () => merged(({ host }) => `\u001b[36m${host}-1  |\u001b[0m `),
  'kubectl logs --prefix --timestamps': () => merged(({ host }) => `[pod/${host}/rocketmq] ${stamp} `),
  journalctl: () => merged(({ host }) => `Dec 22 16:38:00 ${host} java[4711]: `),
  'grep -r': () => ({ 'all.txt': logs.map((log) => byLine(log, (line) => `${log.file}:${line}`)).join('') }),
  "Docker's JSON files": () => each((log) => byLine(log, (line) => JSON.stringify({ log: `${line}\n`, time: stamp }))),
  'JSON lines that begin with other fields': () =>
    each((log) => byLine(log, (line) => JSON.stringify({ time: stamp, log: { offset: 0 }, message: line }))),
  'grep --color': () => each(({ text }) => text.replaceAll('master', '\u001b[01;31m\u001b[K$&\u001b[m\u001b[K')),
  'lines that end with CR': () => each(({ text }) => text.replaceAll('\n', '\r')),
};

for (const [form, files] of Object.entries(forms))
  test(`input in the form of ${form} gives the same result as plain log files`, async () => {
    assert.deepEqual(essence(await explainFiles(files())), plain);
  });

for (const [name, tool, ...options] of [
  ['logs.tar.gz', 'tar', '-czf'],
  ['logs.tar', 'tar', '--format=pax', '-cf'],
  ['logs.zip', 'zip', '-qr'],
] as const) {
  const skip = await skipWithout(tool);
  test(`${name} gives the same result as the unpacked logs, and a damaged archive is reported`, { skip }, async () => {
    await using folder = await temporaryFolder();
    const archive = path.join(folder.path, name);
    execFileSync(tool, [...options, archive, '.'], { cwd: golden });
    assert.deepEqual(essence(await explain([archive])), plain);
    const half = await explainFiles({ [name]: readFileSync(archive).subarray(0, 9000), 'other.log': 'ERROR odd' });
    assert.match(half.problems.join('\n'), new RegExp(`^${name} was not read completely: `, 'm'));
  });
}

test('a compressed log with a long path inside a tar archive is read', async () => {
  const name = `${'folder/'.repeat(20)}store.1.log.gz`;
  await using folder = await temporaryFolder();
  mkdirSync(path.dirname(path.join(folder.path, name)), { recursive: true });
  writeFileSync(path.join(folder.path, name), gzipSync('Lock failed,MQ already started'));
  const incident = await explainFiles({ 'a.tgz': execFileSync('tar', ['-czf', '-', name], { cwd: folder.path }) });
  assert.deepEqual(
    [causeIds(incident), incident.causes[0]!.match.places[0]!.file],
    [['store-locked'], `a.tgz/${name}`],
  );
});

test('a truncation is reported even if its broker is unknown', async () => {
  const text = verboseText(await explainFiles(flat((log) => log.name.replace('.', ` (${logs.indexOf(log)}).`))));
  assert.match(text, /the broker that wrote store \(3\)\.log truncated 16610 bytes /);
});

test('without store.log, the report says that data loss cannot be ruled out', async () => {
  const { missingLogs } = await explain([path.join(golden, 'controller-0')]);
  assert.deepEqual(missingLogs, [
    'store.log of broker-a-0:14005, broker-a-1:14009: without it, data loss in broker-a cannot be ruled out',
  ]);
});

test("given only a container's standard output, the report says where the log files are", async () => {
  const incident = await explainFiles({ 'docker.txt': 'The Name Server boot success. serializeType=JSON\n' });
  assert.match(verboseText(incident), /missing logs[^]*~\/logs\/rocketmqlogs/);
});
