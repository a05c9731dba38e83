import assert from 'node:assert/strict';
import { test } from 'node:test';
import { runInProcess } from '../testing/in-process.fixture.ts';
import { folderWith } from '../../model/deployment/folder.fixture.ts';

const samples = 'tools/operate/doctor/rules';

const doctor = (...args: string[]) => runInProcess('doctor.ts', args);

test('without a release, doctor lists its assumptions and what it did not check, and asks for the release', async () => {
  const { stdout } = await doctor('configs/samples/production');
  assert.match(stdout, /^Result: 11 files: no findings\..*\nChecked: .*3 controllers.* as release 5\.3\.3/);
  assert.match(stdout, /^Not tested: stores \(--store\); known issues of the release/m);
  assert.match(stdout, /^Next: .* --version/m);
});

test('doctor exits with 1 on an error, and with --verbose prints its location, effect, remedy, source and scenario', async () => {
  const { exitCode, stdout } = await doctor(`${samples}/D04-controller-addr/bad`, '--verbose');
  assert.equal(exitCode, 1);
  const places = [
    'broker-a-0.conf',
    'broker-a-0.conf:8',
    'effect RocketMQ reads',
    'semicolons',
    'docs/en/controller/deploy.md',
    'features/replication/finding-controllers.feature:',
  ];
  for (const part of places) assert.ok(stdout.includes(part), `${part} in ${stdout}`);
  assert.ok(!stdout.includes('\u001B'));
});

test('the json, sarif and github formats produce complete output', async () => {
  const sample = `${samples}/D04-controller-addr/bad`;
  const json = await doctor(sample, '--format', 'json');
  const sarif = await doctor(sample, '--format', 'sarif');
  const github = await doctor(sample, '--format', 'github');
  assert.equal((JSON.parse(json.stdout) as { findings: unknown[] }).findings.length, 2);
  assert.equal((JSON.parse(sarif.stdout) as { version: string }).version, '2.1.0');
  assert.match(
    github.stdout,
    /^::error file=tools\/operate\/doctor\/rules\/D04-controller-addr\/bad\/broker-a-0\.conf,line=8,title=D4 /,
  );
});

test('the error for a missing folder suggests a sample command that works', async () => {
  const { stderr } = await doctor('conf/');
  const [, sample] = /^To try it on sample files: .* -- (.+)$/m.exec(stderr)!;
  assert.equal((await doctor(...sample!.split(' '))).exitCode, 0);
});

test('a usage error exits with 3, and prints the reason to stderr', async () => {
  for (const args of [[], ['nowhere.conf'], ['configs/samples', '--format', 'xml'], ['--colour']]) {
    const { exitCode, stderr, stdout } = await doctor(...args);
    assert.equal(exitCode, 3);
    assert.equal(stdout, '');
    assert.ok(stderr.length > 0);
  }
});

test('the entries that --strict offers accept its warnings once they have reasons', async () => {
  const args = ['configs/samples/production', '--version', '5.5.0', '--strict'];
  const before = await doctor(...args);
  assert.equal(before.exitCode, 1);
  assert.doesNotMatch(before.stdout, /known issues of the release/);
  const offered = before.stderr.match(/^- .*/gm)!.join('\n');
  await using folder = await folderWith({ 'empty.yaml': offered, 'all.yaml': offered.replaceAll('""', 'reviewed') });
  const refused = await doctor(...args, '--accept', `${folder.base}/empty.yaml`);
  assert.equal(refused.exitCode, 3);
  assert.match(refused.stderr, /empty\.yaml:1 .*reason/);
  const after = await doctor(...args, '--accept', `${folder.base}/all.yaml`);
  assert.match(after.stdout, /^Accepted: warning D19\/.*\(reviewed\)$/m);
  assert.equal(after.exitCode, 0);
});

test('an entry with a file accepts the finding only there, and an unused entry is reported', async () => {
  const sample = `${samples}/D04-controller-addr/bad`;
  const list = `- { finding: D4/commas, file: ${sample}/broker-a-0.conf, reason: mqbroker is retired }\n- { finding: D4/commas, file: gone.conf, reason: x }`;
  await using folder = await folderWith({ 'list.yaml': list });
  const { stdout, stderr, exitCode } = await doctor(
    sample,
    folder.base,
    '--json',
    '--accept',
    `${folder.base}/list.yaml`,
  );
  const { accepted, complete } = JSON.parse(stdout) as { accepted: { places: unknown[] }[]; complete: boolean };
  assert.deepEqual([accepted.map(({ places }) => places.length), complete, exitCode], [[1], true, 1]);
  assert.match(stderr, /in gone\.conf matches no finding/);
});

test('a finding that keeps a file from being checked cannot be accepted', async () => {
  await using folder = await folderWith({
    'controller.conf': 'controllerDLegerSelfId=n0',
    'list.yaml': '- { finding: D19/no-such-server, reason: newer }',
  });
  const { stderr, exitCode } = await doctor(folder.base, '--version', '4.9.7', '--accept', `${folder.base}/list.yaml`);
  assert.match(stderr, /cannot be accepted/);
  assert.equal(exitCode, 3);
});

test('the fixed text of a template can fail the check, but not pass it', async () => {
  const common =
    'brokerName={{ name }}\n{# a\nremark here #}\n{% if a %}\nbrokerId=0\n{% else %}\nbrokerId=1\n{% endif %}\nlistenPort=PORT\n';
  await using folder = await folderWith({
    'bad/broker.conf.j2': `${common}namesrvAddr={{ a }}:9876,{{ b }}:9876\nbrokerIP1={{ ip }}:10911\nflushDiskType=SYNC\n`,
    'good/broker.conf.j2': `${common}namesrvAddr={{ all | replace(",", ";") }}\nbrokerIP1={{ ip }}\n`,
    'good/other-broker.conf.tpl':
      'brokerName={name}\nbrokerId={id}\nlistenPort=%(port)s\nnamesrvAddr=%{ for i, ip in all ~}${ip}:9876;%{ endfor ~}\nbrokerRole=\n{%- if a %}SLAVE{% endif %}\n',
    'commas/broker.conf.j2': `${common}namesrvAddr={{ a }}:9876,{{ b }}:9876\n`,
    'list.yaml': '- { finding: D23/commas, reason: later }',
  });
  const { stdout, exitCode } = await doctor(`${folder.base}/bad`);
  assert.deepEqual(stdout.match(/(?<=^ +)D\d+(?=:)/gm)?.sort(), ['D23', 'D6', 'D75']);
  assert.equal(exitCode, 1);
  assert.equal((await doctor(`${folder.base}/good`, '--strict')).exitCode, 3);
  assert.equal((await doctor(`${folder.base}/commas`, '--accept', `${folder.base}/list.yaml`)).exitCode, 3);
});

test('lines of a template contradict each other only if no condition or variable decides', async () => {
  const common = 'brokerName={{ name }}\nnamesrvAddr={{ a }}:9876 {{ b }}:9876\nstorePathRootDir=/tmp/{{ name }}\n';
  const modes = ['enableControllerMode=true\n', 'enableDLegerCommitLog=true\n'];
  await using folder = await folderWith({
    'both/broker.conf.j2': common + modes.join(''),
    'either/slave-broker.conf.j2':
      'brokerName=a\nbrokerId={{ id }}\nbrokerRole=SLAVE\nmessageDelayLevel=7d\nfileReservedTime={{ h }}\n',
    'either/broker.conf.j2': `${common}{% if a %}\n${modes.join('{% else %}\n')}{% endif %}\n`,
  });
  const rulesIn = async (name: string) =>
    (await doctor(`${folder.base}/${name}`)).stdout.match(/(?<=^ +)D\d+(?=:)/gm)?.sort();
  assert.deepEqual(await rulesIn('both'), ['D16', 'D23', 'D27']);
  assert.deepEqual(await rulesIn('either'), ['D23', 'D27']);
});
