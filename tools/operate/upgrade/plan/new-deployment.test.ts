import assert from 'node:assert/strict';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { composeFiles, kubernetesFiles, writeFiles } from '../testing/containers.fixture.ts';
import { writeNewDeployment } from './new-deployment.ts';
import { type Files, plannedFor } from '../testing/planned.fixture.ts';
import { sampleServers } from '../testing/samples.fixture.ts';

/** What is written for a user with these files, and what is said of it. */
async function written(files: Files, plan: string, name: string) {
  await using folder = await temporaryFolder();
  writeFiles(folder.path, files);
  const upgrade = await plannedFor(sampleServers([folder.path], { base: folder.path }), plan);
  const to = path.join(folder.path, 'new');
  const notes = writeNewDeployment(upgrade, to, (place) => path.relative(folder.path, place));
  const names = existsSync(to) ? readdirSync(to) : [];
  return { notes, names, text: names.includes(name) ? readFileSync(path.join(to, name), 'utf8') : null };
}

test('a Compose file gets the images and paths of the new release, and nothing else changes', async () => {
  const old = composeFiles['compose.yaml']!.replaceAll(
    '/home/rocketmq/broker.conf',
    '/home/rocketmq/rocketmq-4.9.7/b.conf',
  );
  const { notes, text } = await written({ ...composeFiles, 'compose.yaml': old }, 'fixed-roles', 'compose.yaml');
  assert.equal(text, old.replaceAll('4.9.7', '5.3.3'));
  assert.match(notes.join('\n'), /^The final versions of your Compose files are in new\. Compare/);
});

test('a manifest has the settings of its ConfigMap changed, too', async () => {
  const manifest = kubernetesFiles['mq.yaml']!.replaceAll('slaveReadEnable=true', 'slaveReadEnable=false');
  const { notes, text } = await written({ 'mq.yaml': manifest }, 'fixed-roles', 'mq.yaml');
  assert.match(notes.join('\n'), /^The final versions of your manifests are in new\. Compare/);
  assert.match(text!, /broker-a\.conf: \|\n(?: {4}.*\n)* {4}slaveReadEnable=false\n/);
  assert.match(text!, /broker-a-s\.conf: \|\n(?: {4}(?!slaveReadEnable=false).*\n)* {4}slaveReadEnable=true\n---/);
  assert.match(text!, /image: apache\/rocketmq:5\.3\.3/);
});

test('a file with secrets, or with an image whose new tag is unknown, is not written', async () => {
  const compose = composeFiles['compose.yaml']!;
  const secret = compose.replace(
    '    command: sh mqnamesrv',
    '    environment: { TOKEN: a }\n    command: sh mqnamesrv',
  );
  const nothing = { notes: [], names: [], text: null };
  assert.deepEqual(await written({ ...composeFiles, 'compose.yaml': secret }, 'fixed-roles', 'compose.yaml'), nothing);
  const files = { ...composeFiles, 'compose.yaml': compose.replaceAll('rocketmq:4.9.7', 'rocketmq:stable') };
  assert.deepEqual(await written(files, 'fixed-roles', 'compose.yaml'), nothing);
});

test('credentials that a plan adds to a manifest are masked', async () => {
  await using folder = await temporaryFolder();
  const manifest = path.join(folder.path, 'mq.yaml');
  writeFiles(folder.path, { 'mq.yaml': kubernetesFiles['mq.yaml']!.replaceAll('slaveReadEnable=', 'aclEnable=') });
  const files = await plannedFor(sampleServers([manifest]), 'fixed-roles-to-users');
  for (const { labels } of files.members)
    Object.assign(labels, { credentials: '{"accessKey":"a","secretKey":"hidden"}' });
  writeNewDeployment(files, path.join(folder.path, 'new'), String);
  const text = readFileSync(path.join(folder.path, 'new/mq.yaml'), 'utf8');
  assert.match(text, /innerClientAuthenticationCredentials=/);
  assert.doesNotMatch(text, /hidden/);
});
