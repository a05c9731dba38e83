// The commands and the manual must give the same advice on the same files.
import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { projectRoot } from '../../base/paths/project-root.ts';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { readDeployment } from '../../model/deployment/read/read-deployment.ts';
import { dryRun } from '../../operate/upgrade/testing/dry-run.fixture.ts';
import { runInProcess } from '../testing/in-process.fixture.ts';

const caseNamed = (name: string) => path.join(projectRoot, 'tools/operate/doctor/testing/cases', name);
const production = 'configs/samples/production';

async function findingsOf(...args: string[]): Promise<string> {
  const { stdout } = await runInProcess('doctor.ts', [...args, '--format', 'json']);
  const { findings } = JSON.parse(stdout) as { findings: { severity: string; text: string }[] };
  return findings.map(({ severity, text }) => `${severity} ${text}`).join('\n');
}

test('rehearse, the doctor and explain name a loss that Apache has fixed and no scenario reproduces', async () => {
  const files = caseNamed('loss-without-a-scenario');
  const { written } = await dryRun([files], { from: '5.1.4', to: '5.2.0' });
  assert.match(
    String(written.get('runbook.md')),
    /adds a way to lose messages on 5\.2\.0, .* truncated consume queues/,
  );
  assert.match(
    await findingsOf(files, '--from', '5.1.4', '--version', '5.2.0'),
    /^warning .* truncated consume queues/m,
  );
  await using logs = await temporaryFolder();
  writeFileSync(
    path.join(logs.path, 'store.log'),
    '2026-05-11 08:15:02 WARN main - DupInfo in properties check failed. dupInfo=null\n',
  );
  const { stdout } = await runInProcess('explain.ts', [files, logs.path, '--version', '5.2.0']);
  assert.match(stdout, /truncated\s+consume\s+queues/);
});

test('an asynchronous pair gets no issue of three replicas, and a minor issue only as a note', async () => {
  const found = await findingsOf(caseNamed('issues-of-other-layouts'), '--version', '5.1.0');
  assert.doesNotMatch(found, /two slaves/);
  assert.match(found, /^note .* leaks a thread/m);
});

test('the doctor says what the loss of a shared pod or of a needed slave stops', async () => {
  assert.match(
    await findingsOf(caseNamed('group-in-one-pod')),
    /^warning if pod orders-0 is lost, all replicas of orders stop/m,
  );
  assert.match(
    await findingsOf(caseNamed('pair-that-needs-both'), '--version', '5.5.1'),
    /^note if host 10\.4\.0\.21 is lost, sends to a fail/m,
  );
});

for (const [hosts, effect, isOpen] of [
  [[20], /If host 10\.4\.0\.20 is lost, orders cannot fail over/, true],
  [[20, 21], /If host 10\.4\.0\.20 or host 10\.4\.0\.21 is lost, orders cannot fail over/, true],
  [[22], /If host 10\.4\.0\.22 is lost, the only controller stops/, true],
  [[20, 21, 22], /If host 10\.4\.0\.20 or host 10\.4\.0\.21 is lost, writes to orders can pause/, false],
] as const)
  test(`a runbook judges new controllers on the hosts ${hosts.join(', ')}`, async () => {
    const controllers = hosts.map((host) => `10.4.0.${host}`).join();
    const { written } = await dryRun([caseNamed('issues-of-other-layouts')], {
      from: '4.9.7',
      to: '5.3.3',
      controllers,
    });
    const { decisions } = JSON.parse(String(written.get('steps.json'))) as { decisions: string[] };
    assert.match(String(written.get('runbook.md')), effect);
    assert.equal(
      decisions.some((decision) => decision.includes(' is lost, ')),
      isOpen,
    );
    assert.equal(
      /After the upgrade, .*the group has (only one|2) controller/.test(String(written.get('runbook.md'))),
      isOpen,
    );
  });

test('the manual and the samples have the recommended configuration', () => {
  const page = readFileSync(path.join(projectRoot, 'docs/concepts.md'), 'utf8');
  const section = page.split('\n## ').find((section) => section.startsWith('Recommended configuration'))!;
  const settings = Array.from(section.matchAll(/^\| `(\w+)=(\w+)`/gm), ([, key, value]) => [key!, value!] as const);
  assert.deepEqual(Object.fromEntries(settings), {
    allAckInSyncStateSet: 'true',
    timerEnableRetryUntilSuccess: 'true',
    flushDiskType: 'SYNC_FLUSH',
  });
  assert.match(section, /`minInSyncReplicas` keeps its default of 1/);
  settings.push(['minInSyncReplicas', '1']);
  for (const paths of [['production'], ['two-sites'], ['broker-0.conf', 'broker-1.conf']]) {
    const { groups } = readDeployment({ base: path.join(projectRoot, 'configs/samples'), paths }).deployment;
    assert.ok(
      groups.length > 0 &&
        groups.every(({ replicas }) =>
          replicas.every((replica) => settings.every(([key, value]) => replica.text(key).trim() === value)),
        ),
      paths[0],
    );
  }
});

test('the doctor accepts the recommended configuration, and releases changes it for no release', async () => {
  const release = '5.5.1';
  assert.doesNotMatch(await findingsOf(production), /^(warning|error)/m);
  assert.deepEqual(
    (await findingsOf(production, '--version', release)).match(/^(warning|error) (?!.*loses its last slave).*/gm),
    null,
  );
  const { stdout } = await runInProcess('releases.ts', [production, '--from', release, '--json']);
  const { take, releases } = JSON.parse(stdout) as { take: string; releases: { settings: object }[] };
  assert.equal(take, release);
  for (const { settings } of releases) assert.deepEqual(settings, {});
});

test('a runbook that raises minInSyncReplicas states the stall, and can be told to keep the recommended value', async () => {
  const pageWith = async (...configure: string[]) => {
    const controllers = [1, 2, 3].map((i) => path.join(projectRoot, production, `controller-${i}.conf`));
    const options = { plan: 'dledger-with-its-data', from: '5.1.4', to: '5.3.3', configure };
    const { written } = await dryRun([caseNamed('loss-without-a-scenario'), ...controllers], options);
    return String(written.get('runbook.md'));
  };
  assert.match(await pageWith(), /minInSyncReplicas will be above 1.* can stop writes for over a minute/);
  assert.doesNotMatch(await pageWith('minInSyncReplicas=1'), /minInSyncReplicas will be above 1/);
});

test('a runbook names the loss through a busy slave only if it stops one', async () => {
  const onlyGroup = path.join(projectRoot, 'tools/operate/upgrade/testing/procedures/embedded');
  const pair = caseNamed('issues-of-other-layouts');
  const pageOf = async (files: string, options: Parameters<typeof dryRun>[1]) =>
    String((await dryRun([files], { from: '4.9.7', to: '5.3.3', ...options })).written.get('runbook.md'));
  const note = /Step \d+ is the first to stop a slave.* busy slave/;
  const openPlan = path.join(onlyGroup, '../plans/good-embedded-rolling.yaml');
  assert.match(await pageOf(onlyGroup, { from: '5.3.3', to: '5.5.1', plan: openPlan }), note);
  assert.doesNotMatch(await pageOf(onlyGroup, { from: '5.3.3', plan: 'rolling-restart' }), note);
  assert.doesNotMatch(await pageOf(pair, {}), note);
  assert.doesNotMatch(
    await pageOf(path.join(projectRoot, production), { from: '5.3.3', plan: 'rolling-restart' }),
    note,
  );
  assert.doesNotMatch(await pageOf(pair, { controllers: '10.4.0.20,10.4.0.21,10.4.0.22' }), note);
  assert.doesNotMatch(await pageOf(caseNamed('loss-without-a-scenario'), {}), note);
});

test('two clusters in one folder each get the advice that they get alone', async () => {
  await using folder = await temporaryFolder();
  const modes = { elected: 'enableControllerMode=true\ncontrollerAddr=10.1.0.9:9878\n', single: '' };
  const files = Object.entries(modes).map(([name, mode], i) => {
    const file = path.join(folder.path, name, 'broker.conf');
    mkdirSync(path.dirname(file));
    writeFileSync(file, `brokerClusterName=${name}\nbrokerName=${name}\nnamesrvAddr=10.${i + 1}.0.1:9876\n${mode}`);
    return file;
  });
  const run = async (...args: string[]) => (await runInProcess('releases.ts', [...args, '--from', '5.1.4'])).stdout;
  const json = async (file: string) =>
    JSON.parse(await run(file, '--json')) as { advice: string; clusters: { advice: string }[] };
  const alone = [(await json(files[0]!)).advice, (await json(files[1]!)).advice];
  assert.notEqual(alone[0], alone[1]);
  assert.deepEqual(
    (await json(folder.path)).clusters.map(({ advice }) => advice),
    alone,
  );
  const [elected, single] = alone.map((advice) => /adds \d+/.exec(advice)![0]);
  assert.match(await run(folder.path), new RegExp(`elected.*\n.* ${elected} [^]*single.*\n.* ${single} `));
});

test('a slave of another cluster is an error', async () => {
  const { exitCode } = await runInProcess('doctor.ts', [caseNamed('15-slave-other-cluster'), '--version', '5.3.3']);
  assert.equal(exitCode, 1);
});

test('the doctor warns of the recommended configuration without SYNC_FLUSH', async () => {
  await using folder = await temporaryFolder();
  for (const name of ['broker-a-0.conf', 'broker-a-1.conf'])
    writeFileSync(
      path.join(folder.path, name),
      readFileSync(path.join(projectRoot, production, name), 'utf8').replace(/^flushDiskType.*/m, ''),
    );
  assert.match(await findingsOf(folder.path), /^warning .*ASYNC_FLUSH/m);
});

test('files that show no release get the hazards of each, and no move', async () => {
  const { stdout } = await runInProcess('releases.ts', [production]);
  assert.match(stdout, /\nHazard +5\.3\.4: Slaves delete[^]*\nResult: Your files show no release.*--from/);
  const { printed } = await dryRun([caseNamed('issues-of-other-layouts')], { to: '5.5.1' });
  assert.match(printed, /Your files show no release/);
  assert.doesNotMatch(stdout + printed, /You can rehearse|Stay on|Compared with/);
});
