import assert from 'node:assert/strict';
import { globSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { casesFolder, commandsAmong, editsAmong, runbookFor } from './cases.fixture.ts';
import { diagnose } from '../../doctor/diagnose.ts';
import { doctorNotes } from '../rehearsal/notes/doctor-notes.ts';
import { instructionText } from '../runbook/instruction-text.ts';
import { parseOneTarget } from '../../../lab/targets/targets.ts';
import { textPart } from '../../../lab/upgrade/instructions/instruction.ts';
import { readDeployment } from '../../../model/deployment/read/read-deployment.ts';
import { renderMarkdown } from '../runbook/pages/runbook-markdown.ts';
import { sampleServers } from './samples.fixture.ts';
import { buildStepsFile } from '../runbook/steps-file.ts';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { writeNewControllerFiles } from '../plan/new-controllers.ts';
import { writeFiles } from './containers.fixture.ts';
import { writeNewConf } from '../plan/new-conf/new-conf.ts';

const controllerMode = { paths: ['start-scripts', 'new-controllers'], plan: 'master-slave-beside-old-nameservers' };

test('Compose is called with all its files and its project name', async () => {
  const calls = {
    'compose-two-files': ' -f docker-compose.yml -f docker-compose.prod.yml',
    'compose-project-name': ' -p mq-prod',
    'compose-override-image': '',
  };
  for (const [name, options] of Object.entries(calls)) {
    const { partsOf } = await runbookFor({ paths: [name] });
    assert.deepEqual(commandsAmong(partsOf('start', 'broker-s')), [
      `docker compose${options} up -d --no-deps broker-s`,
    ]);
  }
  const { preparation } = await runbookFor({ paths: ['compose-project-name'] });
  assert.match(commandsAmong(preparation).join('\n'), /--network mq-prod_default /);
});

test('a container is stopped even if mqshutdown fails, as it does for a broker with a proxy', async () => {
  const { partsOf } = await runbookFor({ paths: ['compose-enable-proxy'], from: '5.1.4' });
  assert.deepEqual(commandsAmong(partsOf('stop', 'broker-s')), [
    'docker compose exec broker-s sh mqshutdown broker; docker compose stop -t 120 broker-s',
  ]);
});

test("the preparation replaces the new release's sample accounts with the user's", async () => {
  const { preparation } = await runbookFor({ paths: ['acl-beside'], to: '5.3.2' });
  assert.match(JSON.stringify(preparation), /sample accounts\. Replace plain_acl\.yml, acl\/ and tools\.yml/);
});

test('a start script is edited and run, so that its options and home folder are preserved', async () => {
  const { partsOf, runbook } = await runbookFor({ paths: ['script-start'], from: '5.1.4' });
  assert.match(runbook.decisions[0]!, /is refused now, and allowed after .* Keep slaveReadEnable=true, or remove it/);
  assert.deepEqual(editsAmong(partsOf('upgrade', 'mq1-broker')), [
    'script-start/mq1/start.sh:2 export ROCKETMQ_HOME=/opt/rocketmq-5.3.3',
  ]);
  assert.deepEqual(
    partsOf('upgrade', 'mq1-broker').at(-1),
    textPart('Do not change the store folder of mq1-broker, /data/home/store.'),
  );
  assert.deepEqual(commandsAmong(partsOf('start', 'mq1-broker')), ['sh ./start.sh']);
});

test("an ExecStop that would also stop another group's broker is removed in the preparation", async () => {
  const { preparation, partsOf } = await runbookFor({ paths: ['units-execstop'] });
  assert.deepEqual(
    editsAmong(preparation).toSorted(),
    ['mq1', 'mq2'].map(
      (host) => `units-execstop/${host}/rocketmq-broker@.service:5 #ExecStop=/opt/rocketmq-4.9.7/bin/mqshutdown broker`,
    ),
  );
  assert.equal(
    editsAmong(partsOf('upgrade', 'mq1-broker-b')).at(-1),
    'units-execstop/mq1/rocketmq:1 ROCKETMQ_HOME=/opt/rocketmq-5.3.3',
  );
});

test("kubectl steps name the broker's container, the grace period and a timeout", async () => {
  const { partsOf } = await runbookFor({ paths: ['pod-with-sidecar'] });
  assert.equal(
    commandsAmong(partsOf('stop', 'broker-a-0')).at(-2),
    'kubectl -n mq exec broker-a-0 -c broker -- sh mqshutdown broker',
  );
  assert.match(JSON.stringify(partsOf('stop', 'broker-a-0')), /kills the server 30 s after/);
  assert.deepEqual(commandsAmong(partsOf('start', 'namesrv-1')), [
    'kubectl -n mq wait --for=condition=Ready --timeout=10m pod/namesrv-1',
    'kubectl -n mq describe pod namesrv-1',
  ]);
});

test('each pod behind a shared Service is restarted by name, and the Service is reported as an error to fix first', async () => {
  const { partsOf, files } = await runbookFor({ paths: ['pods-behind-one-service'] });
  assert.deepEqual(
    commandsAmong([...partsOf('stop', 'names'), ...partsOf('start', 'names')]).map((line) =>
      line.replace(/ --\S+/g, ''),
    ),
    [
      'kubectl apply -f pods-behind-one-service/mq.yaml',
      'kubectl label pod names-0 switchlab-old-pod=names-0',
      'kubectl delete pod names-0',
      'kubectl wait pod/names-0',
      'kubectl label pod names-1 switchlab-old-pod=names-1',
      'kubectl delete pod names-1',
      'kubectl wait pod/names-1',
      'kubectl describe pod names-0',
      'kubectl describe pod names-1',
    ],
  );
  assert.match(doctorNotes(files).find(({ when }) => when === 'before')!.text, /is one Service for 2 NameServers/);
});

test('an upgrade within 4.x warns about ordered consumers, and has no step that adds 5.x settings', async () => {
  const { partsOf, files } = await runbookFor({ paths: ['ordered-consumers'], from: '4.2.0', to: '4.5.1' });
  assert.match(JSON.stringify(partsOf('stop', 'broker-a')), /MessageListenerOrderly/);
  assert.deepEqual(
    files.script.filter(({ action }) => action.verb === 'set'),
    [],
  );
});

test('commands and settings use the paths on the host, and a new controller gets a start script', async () => {
  const { partsOf, preparation, runbook } = await runbookFor(controllerMode);
  assert.deepEqual(
    runbook.decisions.map((text) => /: (.*?) is /.exec(text)?.[1]),
    ['the minimum number of copies of an acknowledged message', 'reading from slaves'],
  );
  assert.deepEqual(commandsAmong(partsOf('start', 'broker-a')), [
    "sed -e '7s/.*/:/' ./start.sh > ./start-only-broker-a.sh",
    'bash ./start-only-broker-a.sh',
  ]);
  assert.match(
    instructionText({ host: null, parts: partsOf('set', 'broker-a') }),
    /^Set in \/etc\/rocketmq\/broker-a\.properties: /,
  );
  assert.deepEqual(commandsAmong(partsOf('start', 'controller-3')), ['sh /etc/rocketmq/start-controller-3.sh']);
  assert.match(editsAmong(preparation).join('\n'), /start-controller-2\.sh:\d export JAVA_OPT_EXT='-Xms192m /);
  const commands = renderMarkdown(runbook).match(/(?<=^```sh\n).*/gm)!;
  assert.deepEqual(
    commands.filter((line) => /start-scripts|new-controllers|\b(NAMESRV|BROKER|GROUP)\b/.test(line)),
    [],
  );
});

test('the runbook names the steps of the outage, and the checks that follow it', async () => {
  const { runbook } = await runbookFor(controllerMode);
  const titleOf = (number: number | null) => runbook.steps[number! - 1]!.title;
  assert.deepEqual(
    runbook.outages.map(({ stops, readsStop, resumes }) => [stops, readsStop, resumes].map(titleOf)),
    [['Forbid writes to broker-a', 'Stop broker-a', 'Allow writes to broker-a']],
  );
  const [doctor, failover] = runbook.verification.map(({ hand }) => instructionText(hand[0]!));
  assert.match(doctor!, / --live 127\.0\.77\.1:29876$/);
  assert.match(failover!, /getSyncStateSet.* Stop broker-a: /);
});

test('servers at different loopback addresses share a machine, so none is stopped with mqshutdown', async () => {
  const { partsOf, rollbackOf } = await runbookFor(controllerMode);
  assert.match(commandsAmong(partsOf('stop', 'broker-a-s')).join(), /^sh -c 'pid=.* sport = :21911 [^,]*$/);
  assert.match(commandsAmong(rollbackOf('start', 'controller-1')).join(), /^sh -c 'pid=.* sport = :29871 [^,]*$/);
});

test('for stopped replicas, the precondition refers to the earlier comparison of their logs', async () => {
  const { runbook } = await runbookFor(controllerMode);
  const { before } = runbook.steps.find(({ title }) => title.startsWith('Switch the release'))!;
  assert.match(before.at(-1)!.expected, /"still aligned" passed before the last replica of broker-a stopped/);
});

test('an ExecStop that runs mqshutdown through a script is removed too, and the doctor reports each one', async () => {
  const base = path.join(import.meta.dirname, '../../doctor/rules/D96-stop-command');
  const { preparation } = await runbookFor({ base, paths: ['bad'] });
  assert.ok(editsAmong(preparation).includes('bad/broker-b.service:3 #ExecStop=/bin/sh /etc/rocketmq/halt.sh'));
  const { deployment } = readDeployment({ base: casesFolder, paths: ['units-execstop'] });
  assert.deepEqual(
    diagnose(deployment).flatMap(({ rule, file, line }) => (rule.id === 'D96' ? [`${file}:${line}`] : [])),
    ['mq1', 'mq2'].map((host) => `units-execstop/${host}/rocketmq-broker@.service:5`),
  );
});

test('steps.json has each rollback warning from the first step to which it applies', async () => {
  const { files, input } = await runbookFor(controllerMode);
  const { steps } = buildStepsFile({ ...files, plan: input.plan }, files.script, null, input.assessment);
  const first = steps.find(({ backWarnings }) => backWarnings !== undefined)!;
  assert.deepEqual([first.verb, first.servers], ['start', ['broker-a']]);
  assert.match(
    steps.at(-1)!.backWarnings!.join('\n'),
    /stop no broker before the entry "Find the master of broker-a"[^]*%RETRY%/,
  );
});

test('updated configuration files keep their names and folders', async () => {
  await using folder = await temporaryFolder();
  const { files } = await runbookFor({
    ...controllerMode,
    paths: controllerMode.paths.map((name) => path.join(casesFolder, name)),
  });
  writeNewConf(files, folder.path, String);
  assert.deepEqual(globSync('**/*.*', { cwd: folder.path }).toSorted(), [
    'mq1/broker-a.properties',
    'mq1/start.sh',
    'mq2/broker-a-s.properties',
    'mq2/start.sh',
  ]);
});

test('new controllers for a cluster in Kubernetes are generated as manifests', async () => {
  await using folder = await temporaryFolder();
  const brokers = sampleServers(['statefulsets'], { base: casesFolder }).flatMap(({ role, file }) =>
    role === 'broker' ? [file] : [],
  );
  writeNewControllerFiles('c0,c1,c2', folder.path, brokers, parseOneTarget('reference:new'));
  const { partsOf } = await runbookFor({ ...controllerMode, paths: ['statefulsets', folder.path] });
  assert.match(commandsAmong(partsOf('start', 'c1-0')).join(), /^kubectl -n mq apply -f \S+\/c1\/controller\.yaml$/);
  assert.match(JSON.stringify(partsOf('set', 'broker-a-master-0')), /c0-0\.c0:9878;c1-0\.c1:9878;c2-0\.c2:9878/);
});

test('a NameServer is assumed to be on the host of the broker that the same script starts', () => {
  const { deployment } = readDeployment({ base: casesFolder, paths: ['start-scripts'] });
  assert.equal(deployment.hostOf(deployment.namesrvs[0]!), '127.0.77.1');
  assert.deepEqual(
    diagnose(deployment).filter(({ rule }) => rule.id === 'D28'),
    [],
  );
});

test('a given file takes precedence over the one at the path that its script names', async () => {
  await using folder = await temporaryFolder();
  const script = `sh /opt/mq/bin/mqbroker -c ${folder.path}/etc/broker.conf &\n`;
  writeFiles(folder.path, {
    'etc/broker.conf': 'brokerName=installed\n',
    'site/broker.conf': 'brokerName=given\n',
    'site/start.sh': script,
  });
  const { deployment } = readDeployment({ base: folder.path, paths: ['site'] });
  assert.deepEqual(
    deployment.brokers.map((file) => file.text('brokerName')),
    ['given'],
  );
});
