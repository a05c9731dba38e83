import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { isFileChange } from '../../../lab/upgrade/instructions/instruction.ts';
import { fileCommands } from '../runbook/file-commands.ts';
import { casesFolder, editsAmong, runbookFor, runbookForFiles } from './cases.fixture.ts';
import { assertCommitLogPathKept } from '../plan/commit-log-path.ts';
import { assertStoppedAlone } from '../plan/stopped-together.ts';
import { instructionText } from '../runbook/instruction-text.ts';
import { parseOneTarget } from '../../../lab/targets/targets.ts';
import { readPlan } from '../../../lab/upgrade/plan-file.ts';
import { renderMarkdown } from '../runbook/pages/runbook-markdown.ts';
import { sampleServers } from './samples.fixture.ts';
import { type Files, serversIn } from './planned.fixture.ts';
import { stopSecondsOf } from '../platforms/unit-stop-limit.ts';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { writeNewControllerFiles } from '../plan/new-controllers.ts';

function changed(name: string, from: string | RegExp, to: string): Files {
  const read = (file: string) => readFileSync(path.join(casesFolder, name, file), 'utf8').replaceAll(from, to);
  return Object.fromEntries(readdirSync(path.join(casesFolder, name)).map((file) => [file, read(file)]));
}

test('servers in one pod get distinct names, and a plan that stops only one of them is rejected', async () => {
  const { files } = await runbookFor({ paths: ['one-pod'] });
  assert.throws(
    () => assertStoppedAlone(files),
    /step 1 stops mq-0-namesrv, which would also stop mq-0-master, mq-0-slave in the same pod/,
  );
  for (const name of ['host-path', 'pod-with-sidecar', 'pods-behind-one-service', 'compose-own-image'])
    assertStoppedAlone((await runbookFor({ paths: [name] })).files);
});

test('a store on a hostPath is a danger unless its pod is pinned to one node', async () => {
  const dangers = async (line: string) => {
    const files = changed('host-path', '      containers:', `      ${line}\n$&`);
    return (await runbookForFiles(files)).runbook.dangers.join();
  };
  const affinity = (nodes: string) =>
    `affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [{ matchExpressions: [{ key: kubernetes.io/hostname, operator: In, values: [${nodes}] }] }] } } }`;
  for (const line of ['', 'nodeSelector: { disk: ssd }', affinity('a, b')])
    assert.match(await dangers(line), /hostPath .*: master-0 \(\/srv\/master\), slave-0 \(\/srv\/slave\)/);
  for (const line of ['nodeName: a', 'nodeSelector: { kubernetes.io/hostname: a }', affinity('a')])
    assert.equal(await dangers(line), '');
});

test('an edit of a file that a pod reads from a ConfigMap must be repeated in the ConfigMap, in the rollback too', async () => {
  const { partsOf, rollbackOf } = await runbookFor({ paths: ['host-path'] });
  for (const parts of [partsOf('set', 'slave-0'), rollbackOf('set', 'slave-0')])
    assert.match(JSON.stringify(parts), /its copy in the ConfigMap or Secret shop-conf/);
  const embedded = await runbookFor({ paths: ['statefulsets'] });
  assert.doesNotMatch(JSON.stringify(embedded.partsOf('set', 'broker-a-slave-0')), /its copy/);
});

test('a store in the home folder keeps its commit log path across 4.9.4, in the rehearsal too', async () => {
  const check = async (from: string, to: string) =>
    assertCommitLogPathKept(readPlan('fixed-roles'), {
      servers: await serversIn(changed('host-path', from, to)),
      from: parseOneTarget('4.9.3'),
      to: parseOneTarget('5.3.3'),
    });
  await check('Dir=/home/rocketmq/store', '$&/');
  await assert.rejects(check('Dir=/home/rocketmq', 'Dir=/data'), /lose every message\.\n.* \/home\/rocketmq\/store\//);
  await assert.rejects(check('apache/rocketmq', 'example/rocketmq'), /unless ~\/store is \/home\/rocketmq\/store/);
  const { files } = await runbookFor({ paths: ['host-path'], from: '4.9.3' });
  const { storePathRootDir, storePathCommitLog } = files.members.at(-1)!.prepared.config;
  assert.equal(storePathCommitLog, `${storePathRootDir}/commitlog`);
});

test('the unknown store location of a custom image is a danger, which JAVA_OPT_EXT resolves but JAVA_OPTS does not', async () => {
  const { runbook, partsOf } = await runbookFor({ paths: ['compose-own-image'] });
  assert.match(runbook.dangers.join(), /do not show where these containers keep their data: master, slave\./);
  assert.match(
    instructionText({ host: null, parts: partsOf('upgrade', 'slave') }),
    /set the image of slave to an image of 5\.3\.3\. Its command, .* name \/opt\/rocketmq-4\.9\.7\/conf\/broker\.conf: /,
  );
  assert.doesNotMatch(renderMarkdown(runbook), /rocketmq-5\.3\.3/);
  const declared = await runbookForFiles(changed('compose-own-image', 'JAVA_OPTS', 'JAVA_OPT_EXT'));
  assert.deepEqual(declared.runbook.dangers, []);
});

test("commands that use a Compose service name run in that service's network", async () => {
  const text = renderMarkdown((await runbookFor({ paths: ['compose-own-image'] })).runbook);
  assert.deepEqual([...new Set(text.match(/(?<=--network )\S+/g))], ['shop_default']);
  assert.match(text, /These names resolve only in the network of the containers/);
  assert.match(text, /more than 120 s \(-t of the stop command\)/);
});

test("new controllers use apache/rocketmq if the new version of the brokers' image is unknown", async () => {
  await using folder = await temporaryFolder();
  const brokers = sampleServers(['compose-own-image'], { base: casesFolder }).map(({ file }) => file);
  writeNewControllerFiles('c1', folder.path, brokers, parseOneTarget('5.3.3'));
  assert.match(readFileSync(path.join(folder.path, 'c1/docker-compose.yml'), 'utf8'), /apache\/rocketmq:5\.3\.3/);
});

test("a unit's short stop timeout is raised in the preparation", async () => {
  const { preparation, runbook } = await runbookFor({ paths: ['units-one-host'] });
  assert.deepEqual(
    editsAmong(preparation),
    ['master', 'slave'].map((name) => `units-one-host/${name}.service:3 TimeoutStopSec=600`),
  );
  assert.match(renderMarkdown(runbook), /more than 600 s \(TimeoutStopSec\)/);
  const limits = [
    'Type=simple',
    'TimeoutSec=45s',
    'TimeoutStopSec=1min 30',
    'TimeoutStopSec=0',
    'TimeoutStopSec=500ms',
  ];
  assert.deepEqual(limits.map(stopSecondsOf), [90, 45, 90, null, null]);
});

test("bindAddress identifies a broker's host; without it, commands become work by hand", async () => {
  const hosts = (text: string) => [...new Set(text.match(/(?<=brokerStatus -b ).*?(?=:\d)/g))].toSorted();
  assert.deepEqual(hosts(renderMarkdown((await runbookFor({ paths: ['units-one-host'] })).runbook)), ['10.0.0.5']);
  const { runbook } = await runbookForFiles(changed('units-one-host', /^bindAddress.*/gm, ''));
  assert.deepEqual(hosts(renderMarkdown(runbook)), ["'\\<host of master>", "'\\<host of slave>"]);
  assert.match(runbook.decisions.join('\n'), /^Which host runs master\?.* --host master\.conf=HOST/m);
});

test('the runbook edits the installed unit, checks the running release, and warns of a store in the old release folder', async () => {
  const { partsOf, runbook } = await runbookFor({ paths: ['units-one-host'] });
  assert.match(
    partsOf('upgrade', 'slave').filter(isFileChange).flatMap(fileCommands)[0]!,
    /show -p FragmentPath slave/,
  );
  assert.match(JSON.stringify(partsOf('start', 'slave')), /java runs from \/opt\/mq-5\.3\.3\//);
  const stepOf = (title: string) => runbook.steps.find((step) => step.title === title)!;
  assert.match(JSON.stringify(stepOf('Start slave').after[0]!.commands), /release != ."V4_9_7/);
  assert.match(JSON.stringify(stepOf('Stop slave').rollbackAfter[0]!.commands), /release != ."V5_3_3/);
  assert.match(
    runbook.decisions.join('\n'),
    /^Do not delete or replace \/opt\/mq .* uses \/opt\/mq\/slave\. \(upgrade\/old-folder-in-use\)$/m,
  );
});
