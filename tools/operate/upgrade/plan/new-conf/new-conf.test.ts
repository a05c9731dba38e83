import assert from 'node:assert/strict';
import { globSync, readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from '../../../../lab/machine/folders.ts';
import { parseOneTarget } from '../../../../lab/targets/targets.ts';
import { composeFiles, controllerModeFiles, kubernetesFiles, writeFiles } from '../../testing/containers.fixture.ts';
import { planForServers } from '../../testing/planned.fixture.ts';
import { sampleServers } from '../../testing/samples.fixture.ts';
import { writeNewConf } from './new-conf.ts';

type Site = Record<string, string | Buffer>;

async function written(files: Site, plan = 'fixed-roles', from?: string, to?: string) {
  await using folder = await temporaryFolder();
  const given = path.join(folder.path, 'site');
  const next = path.join(folder.path, 'new');
  writeFiles(given, files);
  const release = (rocketmq?: string) => (rocketmq ? { ...parseOneTarget('reference:new'), rocketmq } : undefined);
  const upgrade = await planForServers(sampleServers([given]), plan, release(to), release(from));
  const notes = writeNewConf(upgrade, next, (place) => path.relative(folder.path, place));
  const names = globSync('**/*.*', { cwd: next }).toSorted();
  const contents = new Map(names.map((name) => [name, readFileSync(path.join(next, name))]));
  const bytes = (name: string) => contents.get(name);
  return {
    notes: notes.join('\n').replaceAll(`${given}/`, ''),
    names,
    modes: new Set(names.flatMap((name) => [next, path.join(next, name)]).map((place) => statSync(place).mode & 0o777)),
    bytes,
    text: (name: string) => String(bytes(name)),
  };
}

const broker = (id: number, more = '') =>
  `# the store has its own disk\nbrokerName=a\nbrokerId=${id}\nbrokerRole=${id === 0 ? 'ASYNC_MASTER' : 'SLAVE'}\nbrokerIP1=10.0.0.${id + 1}\nnamesrvAddr=10.0.0.9:9876\n${more}`;
const upgraded = '\n# switchlab: release 5.3.3\n';
const pair = (more = '') => ({ 'm.conf': broker(0), 's.conf': broker(1, more) });

test('a copy keeps comments, lacks replaced lines, and ends with the new lines and the new release', async () => {
  const { names, text, notes } = await written(pair('slaveReadEnable=\\\n  false\ndeleteWhen=04'));
  assert.deepEqual(names, ['m.conf', 's.conf']);
  assert.equal(text('m.conf'), broker(0, upgraded));
  assert.equal(text('s.conf'), broker(1, `deleteWhen=04\nslaveReadEnable=true\n${upgraded}`));
  assert.match(
    notes,
    /^The updated versions of your configuration files are in new\. Install [^\n]*\nnew is as secret as your own files/,
  );
  const saved = await written(pair('slaveReadEnable=true\n# switchlab: release 4.9.7\n'));
  assert.equal(saved.text('s.conf'), broker(1, `slaveReadEnable=true\n${upgraded}`));
});

test('the notes ask the user to replace ~ when a new setting refers to the home folder', async () => {
  const files = {
    'namesrv.conf':
      'enableControllerInNamesrv=true\ncontrollerDLegerPeers=n0-10.0.0.1:9878\ncontrollerDLegerSelfId=n0\n',
    'broker.conf':
      'brokerName=a\nbrokerIP1=10.0.0.2\nnamesrvAddr=10.0.0.1:9876\nenableControllerMode=true\ncontrollerAddr=10.0.0.1:9878\n',
  };
  const { text, notes } = await written(files, 'elected-roles', '5.1.4');
  assert.match(text('namesrv.conf'), /^controllerStorePath=~\/DledgerController$/m);
  assert.match(notes, /Replace ~ in them with the user's home folder\.$/m);
});

test('a Compose file gets the images and paths of the new release, and nothing else changes', async () => {
  const old = composeFiles['compose.yaml']!.replaceAll('/rocketmq/broker.conf', '/rocketmq/rocketmq-4.9.7/b.conf');
  const { notes, text } = await written({ ...composeFiles, 'compose.yaml': old });
  assert.equal(text('compose.yaml'), old.replaceAll('4.9.7', '5.3.3'));
  assert.match(notes, /^The final versions of the files that start your servers are in new\. Compare/);
});

const manifest = kubernetesFiles['mq.yaml']!.replaceAll('slaveReadEnable=true', 'slaveReadEnable=false');

test('a manifest is copied with the settings in its ConfigMap changed, and no other file is written', async () => {
  const { notes, names, text } = await written({ 'mq.yaml': manifest });
  assert.deepEqual(names, ['mq.yaml']);
  assert.match(notes, /^The final versions of the files that start your servers are in new\. Compare/);
  assert.match(text('mq.yaml'), /broker-a\.conf: \|\n(?: {4}.*\n)* {4}slaveReadEnable=false\n/);
  assert.match(
    text('mq.yaml'),
    /broker-a-s\.conf: \|\n(?: {4}(?!slaveReadEnable=false).*\n)* {4}slaveReadEnable=true\n---/,
  );
  assert.match(text('mq.yaml'), /image: apache\/rocketmq:5\.3\.3/);
});

test('a configuration shared by several pods gets each new setting once', async () => {
  const files = {
    'mq.yaml': controllerModeFiles()['mq.yaml']!.replace('replicas: 2', 'replicas: 3').replace('5.1.0', '5.3.3'),
  };
  const { names, text } = await written(files, 'elected-roles', '5.3.3', '5.5.0');
  assert.deepEqual(names, ['mq.yaml']);
  assert.equal(text('mq.yaml').match(/minInSyncReplicas=2/g)?.length, 1);
});

test('each host of a template gets its own file', async () => {
  const hosts = [0, 1, 2, 3].map(
    (i) => `10.0.0.${i + 1} group=g${i >> 1} id=${i & 1} role=${i & 1 ? 'SLAVE' : 'SYNC_MASTER'}`,
  );
  const { names, text } = await written({
    hosts: `[brokers]\n${hosts.join('\n')}\n`,
    'broker.conf.j2': 'brokerName={{ group }}\nbrokerId={{ id }}\nbrokerRole={{ role }}\nnamesrvAddr=10.0.0.9:9876\n',
  });
  assert.deepEqual(
    names,
    [1, 2, 3, 4].map((n) => `broker-10.0.0.${n}.conf`),
  );
  assert.deepEqual(
    names.map((name) => text(name).split('\n').slice(0, 2).join(' ')),
    ['g0 brokerId=0', 'g0 brokerId=1', 'g1 brokerId=0', 'g1 brokerId=1'].map((identity) => `brokerName=${identity}`),
  );
  assert.match(text(names[0]!), /^inSyncReplicas=2$/m);
});

test('a file whose changes cannot all be applied automatically is listed but not written', async () => {
  const unknownTag = composeFiles['compose.yaml']!.replaceAll('rocketmq:4.9.7', 'rocketmq:stable');
  const quoted = manifest.replace(
    /(?<=broker-a-s\.conf: )\|\n((?: {4}.*\n)+)/,
    (_, inner: string) => `${JSON.stringify(inner.replaceAll(' ', ''))}\n`,
  );
  const sites: Site[] = [{ ...composeFiles, 'compose.yaml': unknownTag }, { 'mq.yaml': quoted }];
  for (const files of sites) {
    const { names, notes } = await written(files);
    assert.deepEqual(names, []);
    assert.match(
      notes,
      /^These files have no updated copy, because they have changes that only the steps describe: \w+\.yaml\./,
    );
  }
});

test('a file is copied exactly whatever it contains, and only its owner can read the copy', async () => {
  const compose = (more: string) => ({
    ...composeFiles,
    'compose.yaml': composeFiles['compose.yaml']!.replace('  broker-a:\n', `${more}\n  broker-a:\n`),
  });
  for (const line of [
    'initAuthenticationUser={"username":"a","password":"x"}\n',
    'storePathConsumeQueue=/data/RocketMQ/consumequeue\n',
    '# password: ask the platform team\n',
  ]) {
    const { text, modes } = await written(pair(line));
    assert.equal(text('s.conf'), broker(1, `${line}slaveReadEnable=true\n${upgraded}`));
    assert.deepEqual(modes, new Set([0o700, 0o600]));
  }
  for (const files of [compose('    environment: { LICENCE: x }'), compose('  dashboard: { image: "dashboard:1" }')])
    assert.equal((await written(files)).text('compose.yaml'), files['compose.yaml'].replaceAll('4.9.7', '5.3.3'));
});

test('units and scripts are copied under their own names, with all of their edits', async () => {
  const start = 'sh /opt/rocketmq-4.9.7/bin/mqbroker -c /etc';
  const unit = `[Service]\nEnvironment=TOKEN=x\nTimeoutStopSec=30\nExecStart=/bin/${start}/m.conf\n`;
  const script = `cat > /etc/s.conf <<EOF\n${broker(1)}EOF\n${start}/s.conf &\n`;
  const { names, text } = await written({ 'm.conf': broker(0), 'm.service': unit, 's.sh': script });
  assert.deepEqual(names, ['m.service', 's.sh']);
  assert.equal(text('m.service'), unit.replace('4.9.7', '5.3.3').replace('=30', '=600'));
  assert.equal(text('s.sh'), script.replace('4.9.7', '5.3.3').replace('namesrvAddr', 'slaveReadEnable=true\n$&'));
  const quoted = `echo "${broker(1)}deleteWhen=04" > /etc/s.conf\n${start}/s.conf &\n`;
  assert.match(
    (await written({ 'm.sh': `${start}/m.conf &\n`, 'm.conf': broker(0), 's.sh': quoted })).notes,
    /no updated copy.*s\.sh/,
  );
});

const crlf = (text: string) => text.replaceAll('\n', '\r\n');
/** Encodes text as GBK, inserting into 生产 a character whose second byte is a backslash. */
const inGbk = (text: string) => Buffer.from(text.replaceAll('生产', '\xc9\xfa\x95\x5c\xb2\xfa'), 'latin1');
const forms: Readonly<Record<string, (text: string) => Buffer>> = {
  CRLF: (text) => Buffer.from(crlf(text)),
  'UTF-8 with a BOM': (text) => Buffer.from(`\ufeff${text}`),
};

test('a copy keeps the encoding and line endings of the original file', async () => {
  const yaml = `# 生产\n${manifest.replaceAll(':4.9.7', ':4.9.7 # 生产')}`;
  const expected = (await written({ 'mq.yaml': yaml })).text('mq.yaml');
  for (const [name, saved] of Object.entries(forms))
    assert.deepEqual((await written({ 'mq.yaml': saved(yaml) })).bytes('mq.yaml'), saved(expected), name);
  await assert.rejects(written({ 'mq.yaml': inGbk(yaml) }), /mq\.yaml.*save the file as UTF-8/);
  for (const saved of [forms.CRLF!, inGbk, (text: string) => Buffer.from(text.replaceAll('\n', '\r'))]) {
    const { bytes } = await written({ ...pair(), 's.conf': saved(broker(1, '# 生产\nslaveReadEnable=false\n')) });
    assert.deepEqual(bytes('s.conf'), saved(broker(1, `# 生产\nslaveReadEnable=true\n${upgraded}`)));
  }
});
