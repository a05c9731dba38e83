import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { readDeployment } from '../../../model/deployment/read/read-deployment.ts';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import type { Action } from '../../../lab/upgrade/action.ts';
import type { ScriptStep } from '../../../lab/upgrade/script.ts';
import type { SiteMember } from '../../../lab/upgrade/site.ts';
import { kubernetesFiles } from '../testing/containers.fixture.ts';
import { writeNewFiles } from './new-files.ts';
import { planned, plannedFor } from '../testing/planned.fixture.ts';
import { sampleServers } from '../testing/samples.fixture.ts';
import { parseOneTarget } from '../../../lab/targets/targets.ts';

const old = [
  '# the first broker',
  'brokerName=broker-a',
  'dLegerPeers=n0-mq-0:40911;\\',
  '  n1-mq-1:40911',
  'enableDLegerCommitLog=true',
  '# on a disk of its own',
  'storePathRootDir=/data/store',
  'initAuthenticationUser={"username":"a","password":"geheim"}',
  '',
].join('\n');

test('the new file has the lines and comments of the old one, without what a plan removes, with what it adds, and without secrets', async () => {
  await using folder = await temporaryFolder();
  const conf = path.join(folder.path, 'broker.conf');
  writeFileSync(conf, old);
  const { deployment } = readDeployment({ base: folder.path, paths: [conf] });
  const member = { name: 'broker', labels: { controllers: 'ctl-1:9878' } } as unknown as SiteMember;
  const actions: Action[] = [
    { verb: 'unset', of: ['enableDLegerCommitLog', 'dLegerPeers'] },
    { verb: 'set', of: { enableControllerMode: true, controllerAddr: '{controllers}' } },
  ];
  const script = actions.map((action) => ({ action, members: [member] }) as unknown as ScriptStep);
  const to = path.join(folder.path, 'new');
  const plan = { members: [member], script, serverOf: () => ({ file: deployment.files[0]!, hasFile: true }) as never };
  const [note] = writeNewFiles(plan, to, (place) => path.relative(folder.path, place));
  assert.match(note!, / in new\..* Secrets are masked: replace \*\*\* with your values/);
  assert.equal(
    readFileSync(path.join(to, 'broker.conf'), 'utf8'),
    [
      '# the first broker',
      'brokerName=broker-a',
      '# on a disk of its own',
      'storePathRootDir=/data/store',
      'initAuthenticationUser={"username":"a","password":"***"}',
      'enableControllerMode=true',
      'controllerAddr=ctl-1:9878',
      '',
    ].join('\n'),
  );
  assert.equal(readFileSync(conf, 'utf8'), old);
  assert.deepEqual(writeNewFiles({ ...plan, script: [] }, to, String), []);
});

test('the new file is the one to start with: what a later step removes from it is still there', async () => {
  await using folder = await temporaryFolder();
  const manifests = kubernetesFiles['mq.yaml']!.replaceAll('slaveReadEnable=true', 'aclEnable=true');
  writeNewFiles(await planned({ 'mq.yaml': manifests }, 'fixed-roles-to-users'), folder.path, String);
  for (const name of ['broker-a-0', 'broker-a-s-0'])
    assert.match(
      readFileSync(path.join(folder.path, `${name}.conf`), 'utf8'),
      /^aclEnable=false$[^]*^migrateAuthFromV1Enabled=true$/m,
    );
});

test('what the plan does not know in a new file is to be completed', async () => {
  await using folder = await temporaryFolder();
  const at = (name: string) => path.join(folder.path, name);
  const peers = 'controllerDLegerPeers=n0-10.0.0.1:9878\ncontrollerDLegerSelfId=n0\n';
  writeFileSync(at('namesrv.conf'), `enableControllerInNamesrv=true\n${peers}`);
  const dialled = 'namesrvAddr=10.0.0.1:9876\nenableControllerMode=true\ncontrollerAddr=10.0.0.1:9878\n';
  writeFileSync(at('broker.conf'), `brokerName=a\nbrokerIP1=10.0.0.2\n${dialled}`);
  const from = { ...parseOneTarget('reference:new'), rocketmq: '5.1.4' };
  const servers = sampleServers([at('namesrv.conf'), at('broker.conf')]);
  const [note] = writeNewFiles(await plannedFor(servers, 'elected-roles', undefined, from), at('new'), String);
  assert.match(readFileSync(at('new/namesrv.conf'), 'utf8'), /^controllerStorePath=~\/DledgerController$/m);
  assert.match(note!, /Replace ~ in them with the user's home folder\.$/);
});
