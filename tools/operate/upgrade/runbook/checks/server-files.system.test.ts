// Runs the checks that read files in a shell. Small scripts take the place of docker, kubectl and ssh: they log their
// arguments, and run the inner script on this machine.
import assert from 'node:assert/strict';
import { chmodSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { execa } from 'execa';
import { projectRoot } from '../../../../base/paths/project-root.ts';
import { temporaryFolder } from '../../../../lab/machine/folders.ts';
import type { Condition } from '../../../../lab/upgrade/conditions/condition.ts';
import { commandsAmong, runbookFor, runbookForFiles } from '../../testing/cases.fixture.ts';
import { writeFiles } from '../../testing/containers.fixture.ts';
import { passesIn, resultOf } from '../testing/check-shell.fixture.ts';
import type { CheckedFiles } from './check-subject.ts';
import { checksForConditions, subjectFinderFor } from './checks.ts';

function writeProgram(folder: string, name: string, text: string): void {
  writeFiles(folder, { [`bin/${name}`]: text });
  chmodSync(path.join(folder, 'bin', name), 0o755);
}

/** The check for the first broker, while its whole group runs or is stopped. */
function checkFor(files: CheckedFiles, condition: Condition, state: 'running' | 'stopped') {
  const broker = files.members.find(({ role }) => role === 'broker')!;
  const step = { ...files.script[0]!, members: [broker], groups: [broker.group!], before: [] };
  const subject = Object.assign(subjectFinderFor(files)(step, 'before'), { runs: () => state === 'running' });
  return checksForConditions(subject, [condition])[0]!;
}

/** Runs the script of `exec`, `run` or `--overrides`, with the container's folders below the working folder. */
const containerTool = String.raw`#!${process.execPath}
const words = process.argv.slice(2);
if (words.includes('get')) return console.log('{"kubernetes.io/hostname":"n1"}');
require('node:fs').writeFileSync('called', words.join(' '));
const overrides = /^--overrides=(.*)/.exec(words.at(-1));
const script = overrides ? JSON.parse(overrides[1]).spec.containers[0].command[2] : words.at(-1);
const here = script.replace('sleep 3;', '').replace(/(?<=cd |find )\//g, './root/');
process.exitCode = require('node:child_process').spawnSync('sh', ['-c', here], { stdio: 'inherit' }).status;
`;

const dockerRun = (options: string) => ({
  'broker.conf': 'brokerName=a\nbrokerIP1=10.0.0.1\nnamesrvAddr=10.0.0.9:9876\nstorePathRootDir=/data/store\n',
  'start.sh': `docker run -d ${options} --name b --network host -v mq:/data -v ./broker.conf:/b.conf apache/rocketmq:4.9.7 sh mqbroker -c /b.conf\n`,
});

const containers = [
  ['compose-two-files', 'running', / exec \S+ sh -c /],
  ['compose-two-files', 'stopped', / run --rm --no-deps -T --entrypoint sh \S+ -c /],
  [dockerRun(''), 'stopped', /^run --rm --volumes-from b:ro /],
  [dockerRun('--rm'), 'stopped', /^run --rm -v mq:\/data:ro /],
  ['statefulsets', 'running', /exec .* -- sh -c /],
  ['statefulsets', 'stopped', /"readOnly":true.*"claimName":"store-\S+-0"/],
  ['host-path', 'stopped', /"hostPath":\{"path":"\/srv\/master".*"nodeSelector":\{"kubernetes.io\/hostname":"n1"\}/],
  ['operator', 'stopped', /"claimName":"broker-storage-orders-0-master-0"/],
] as const;

test('the store of a running or stopped container is read where it is, and a missing one does not pass', async () => {
  for (const [site, state, call] of containers) {
    await using folder = await temporaryFolder();
    const { files } = await (typeof site === 'string' ? runbookFor({ paths: [site] }) : runbookForFiles(site));
    const printed = checkFor(files, 'no epoch file', state);
    const sources = printed.test!.sources.map((source) => Object.assign(source, { folder: undefined }));
    const check = { ...printed, test: { ...printed.test!, sources } };
    for (const name of ['docker', 'kubectl']) writeProgram(folder.path, name, containerTool);
    const store = files.members.find(({ role }) => role === 'broker')!.labels.store!;
    const isOnVolume = sources[0]!.argv.includes('store-check');
    const place = isOnVolume ? 'root/volume/a/sub/path/store' : store.replace(/^\//, 'root/').replace(/^~/, '.');
    assert.equal(await passesIn(folder.path, check), false, `${call}`);
    assert.match(readFileSync(path.join(folder.path, 'called'), 'utf8'), call);
    writeFiles(folder.path, { [`${place}/config/topics.json`]: '{}' });
    assert.equal(await passesIn(folder.path, check), true, `${call}`);
    writeFiles(folder.path, { [`${place}/epochFileCheckpoint.bak`]: '' });
    assert.equal(await passesIn(folder.path, check), false, `${call}`);
  }
});

test("a stopped pod's settings are read from its own entry of the ConfigMap", async () => {
  await using folder = await temporaryFolder();
  const { files } = await runbookFor({ paths: ['statefulsets'] });
  const check = checkFor(files, 'no learner', 'stopped');
  const { file, within } = files.members.find(({ role }) => role === 'broker')!.operations!.conf(false);
  const passesWith = (mine: string, other: string) => {
    const entries = `data:\n  ${within}: |\n    brokerId=0\n\n    ${mine}\n  other.conf: |\n    ${other}\n`;
    writeFiles(folder.path, { [file]: entries });
    return passesIn(folder.path, check);
  };
  assert.equal(await passesIn(folder.path, check), false);
  assert.equal(await passesWith('# asyncLearner=true', 'asyncLearner=true'), true);
  assert.equal(await passesWith('asyncLearner = TRUE', ''), false);
});

/** Two hosts. Each has a store in `folder`, named after it. */
async function pairIn(folder: string): Promise<CheckedFiles> {
  const conf = (id: number) =>
    `brokerName=a\nbrokerId=${id}\nbrokerRole=${id === 0 ? 'SYNC_MASTER' : 'SLAVE'}\nbrokerIP1=mq${id}\nnamesrvAddr=ns:9876\nstorePathRootDir=${folder}/mq${id}\n`;
  return (await runbookForFiles({ 'a-0.conf': conf(0), 'a-1.conf': conf(1) })).files;
}

test('without a saved offset, stopped replicas are compared by the last file of their logs', async () => {
  await using folder = await temporaryFolder();
  const files = await pairIn(folder.path);
  const results = async () => [
    await passesIn(folder.path, checkFor(files, 'aligned', 'stopped')),
    await passesIn(folder.path, checkFor(files, 'not aligned', 'stopped')),
  ];
  writeProgram(folder.path, 'ssh', '#!/bin/sh\n[ "$2" = mq1 ] && exec sh -c "$3"\n');
  writeFiles(folder.path, { 'mq0/commitlog/000': 'old', 'mq0/commitlog/100': 'ab', 'mq0/commitlog/200': '\0\0' });
  assert.deepEqual(await results(), [false, false]);
  writeFiles(folder.path, { 'mq1/commitlog/100': 'a\0' });
  assert.deepEqual(await results(), [false, true]);
  writeFiles(folder.path, { 'mq1/commitlog/100': 'ab' });
  assert.deepEqual(await results(), [true, false]);
});

test('a store must have the topics and groups that the brokers export, also after they have stopped', async () => {
  await using folder = await temporaryFolder();
  const files = await pairIn(folder.path);
  const result = (state: 'running' | 'stopped') => resultOf(checkFor(files, 'topics known', state), folder.path);
  const topics = (...names: string[]) => ({
    topicConfigTable: Object.fromEntries(names.map((topicName) => [topicName, { perm: 6, topicName }])),
  });
  const groups = JSON.stringify({ subscriptionGroupTable: { billing: { groupName: 'billing' } } });
  const store = (...names: string[]) =>
    writeFiles(folder.path, {
      'mq0/config/topics.json': JSON.stringify(topics(...names), null, '\t'),
      'mq0/config/subscriptionGroup.json': groups,
    });
  store('Orders', 'Refunds', 'TBW102');
  assert.match(await result('running'), /^FAIL/, 'no broker answers');
  assert.match(await result('stopped'), /^FAIL/, 'no list was saved');
  writeFiles(folder.path, {
    'bin/mqadmin': 'cp "exported$4" "$6/table.json"',
    'exported-t': JSON.stringify(topics('Orders', 'Refunds')),
    'exported-g': groups,
  });
  for (const state of ['running', 'stopped'] as const) {
    store('Orders', 'Refunds', 'TBW102');
    assert.match(await result(state), /^PASS/);
    store('Orders', 'billing');
    assert.match(await result(state), /^FAIL.*1 missing.*Refunds/);
  }
});

test('every account of the files must be an enabled user, and no secret is printed', async () => {
  const recorded = JSON.parse(readFileSync(path.join(projectRoot, 'golden/acl/mqadmin-5.3.3.json'), 'utf8')) as {
    command: string;
    stdout: string;
  }[];
  await using folder = await temporaryFolder();
  const check = checkFor(await pairIn(folder.path), 'accounts accepted', 'running');
  writeFiles(folder.path, {
    'bin/mqadmin': 'cat users',
    users: recorded.find(({ command }) => command.startsWith('listUser -c'))!.stdout,
  });
  assert.equal(await passesIn(folder.path, check), false, 'there is no file');
  const accounts = 'accounts:\n- accessKey: "rocketmq2" # ours\n  secretKey: 12345678\n# - accessKey: gone\n';
  writeFiles(folder.path, { 'conf/plain_acl.yml': accounts });
  assert.equal(await resultOf(check, folder.path), 'PASS: accounts accepted (0 missing)');
  for (const name of ['added', 'user01']) {
    writeFiles(folder.path, { 'conf/acl/more.yaml': `accounts: [{ accessKey: ${name}, secretKey: 12345678 }]\n` });
    assert.equal(await resultOf(check, folder.path), 'FAIL: accounts accepted (1 missing)');
  }
});

test("a command for the operator's pods looks up their addresses, and does not run without them", async () => {
  await using folder = await temporaryFolder();
  const { partsOf } = await runbookFor({ paths: ['operator'] });
  const line = commandsAmong(partsOf('upgrade', 'orders-1-1')).at(-1)!;
  writeProgram(folder.path, 'kubectl', '#!/bin/sh\nif [ "$3" = get ]; then cat "$5"; else echo "$6"; fi\n');
  const run = async (second: string) => {
    writeFiles(folder.path, { 'name-service-0': '10.0.0.1', 'name-service-1': second });
    const env = { PATH: `${folder.path}/bin:${process.env.PATH}` };
    return (await execa('sh', ['-c', line], { cwd: folder.path, env, reject: false })).stdout;
  };
  assert.equal(await run('10.0.0.2'), 'NAMESRV_ADDR=10.0.0.1:9876;10.0.0.2:9876');
  assert.equal(await run(''), '');
});
