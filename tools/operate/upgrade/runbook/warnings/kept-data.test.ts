import assert from 'node:assert/strict';
import { test } from 'node:test';
import { composeFiles, kubernetesFiles } from '../../testing/containers.fixture.ts';
import { backupInstructions, dataLossDangers } from './kept-data.ts';
import { type Files, planForFiles } from '../../testing/planned.fixture.ts';
import { instructionText } from '../instruction-text.ts';

function changed(files: Files, name: string, from: RegExp, to: string): Files {
  assert.match(files[name]!, from);
  return { ...files, [name]: files[name]!.replace(from, to) };
}

const dangers = async (files: Files) => dataLossDangers(await planForFiles(files, 'fixed-roles'));

test('a store that would be deleted with its container is reported as a danger', async () => {
  const compose = (from: RegExp, to: string) => changed(composeFiles, 'compose.yaml', from, to);
  assert.deepEqual(await dangers(composeFiles), []);
  const unkept = compose(/, "broker-a:\/home\/rocketmq\/store"/, '');
  const [unmounted, ...others] = await dangers(unkept);
  assert.match(unmounted!, /^Do not begin yet: .*: broker-a \(\/home\/rocketmq\/store\)\. .* docker cp/);
  assert.deepEqual(others, []);
  assert.deepEqual(await dangers(compose(/"broker-a:\/home\/rocketmq\/store"/, '"/home/rocketmq/store"')), []);
  // A broker that no step affects keeps its container.
  assert.deepEqual(dataLossDangers({ ...(await planForFiles(unkept, 'fixed-roles')), script: [] }), []);
  const logElsewhere = {
    ...composeFiles,
    'broker-a.conf': `${composeFiles['broker-a.conf']}storePathCommitLog=/log\n`,
  };
  assert.match((await dangers(logElsewhere)).join('\n'), /: broker-a \(\/log\)\./);
});

test('pod data on an emptyDir volume is reported as a danger', async () => {
  assert.deepEqual(await dangers(kubernetesFiles), []);
  const files = changed(
    kubernetesFiles,
    'mq.yaml',
    /(name: broker-a \}[^]*?configMap: \{ name: mq-conf \} \})\]\n +volumeClaimTemplates.*\n/,
    '$1, { name: data, emptyDir: {} }]\n',
  );
  assert.match((await dangers(files)).join('\n'), /: broker-a-0 \(\/data\/store\)\. Let consumers read/);
});

test('the backup covers topics and offsets of a replicated group, and all data of a broker without replicas', async () => {
  const rows = async (files: Files) =>
    backupInstructions(await planForFiles(files, 'fixed-roles')).map(instructionText);
  assert.deepEqual(await rows(composeFiles), [
    'As a precaution, back up the topics and consumer offsets of broker-a: /home/rocketmq/store/config in the container, on the Docker volume broker-a, mounted at /home/rocketmq/store',
  ]);
  const files = changed(composeFiles, 'compose.yaml', /"broker-a:\/home/, '"./data:/home');
  assert.match((await rows(files))[0]!, /: \.\/data\/config in the folder of compose\.yaml$/);
  const { 'broker-a-s.conf': _, ...alone } = changed(files, 'compose.yaml', / {2}broker-a-s:[^]*?\n(?=volumes)/, '');
  assert.deepEqual(await rows(alone), [
    'Copy all data of broker-a after the step that stops it, because it has no replica: ./data in the folder of compose.yaml',
  ]);
});

const onMachine = (...lines: readonly string[]): Files => ({
  'namesrv.conf': 'listenPort=9876\n',
  'broker.conf': ['brokerName=a', 'brokerIP1=10.0.0.2', 'namesrvAddr=10.0.0.1:9876', ...lines, ''].join('\n'),
});

test('a relative store path is a danger if the new release starts in a different working folder', async () => {
  assert.deepEqual(await dangers(onMachine('storePathRootDir=/data/store')), []);
  const files = onMachine('storePathRootDir=store', 'storePathCommitLog=store/log');
  const [left, ...others] = await dangers(files);
  assert.match(
    left!,
    /^Do not begin yet: .*: broker \(storePathRootDir=store\), broker \(storePathCommitLog=store\/log\)\. /,
  );
  assert.deepEqual(others, []);
  // With systemd, the working folder stays the same.
  const unit = '[Service]\nExecStart=/opt/mq/bin/mqbroker -c /etc/mq/broker.conf\n';
  assert.deepEqual(await dangers({ ...files, 'mq.service': unit }), []);
  assert.deepEqual(dataLossDangers({ ...(await planForFiles(files, 'fixed-roles')), script: [] }), []);
});

test('the backup of a broker includes commit log folders outside its store', async () => {
  const copied = async (log: string) => {
    const files = onMachine('storePathRootDir=/data/store/', `storePathCommitLog=${log}`);
    return instructionText(backupInstructions(await planForFiles(files, 'fixed-roles'))[0]!);
  };
  assert.match(await copied('/data/store/commitlog'), /it has no replica: \/data\/store$/);
  assert.match(await copied('/ssd/1,/ssd/2'), /it has no replica: \/data\/store, \/ssd\/1, \/ssd\/2$/);
});
