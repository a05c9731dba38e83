import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import path from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { commandsAmong, editsAmong, runbookFor } from '../testing/cases.fixture.ts';
import { writeFiles } from '../testing/containers.fixture.ts';

/**
 * Builds the runbook for a deployment whose scripts refer to the configuration files by the paths that the user passes.
 */
async function siteIn(root: string) {
  const script = (program: string, name: string) =>
    `#!/bin/sh\nexport JAVA_HOME=/opt/jdk8\nexport ROCKETMQ_HOME=${root}/mq-4.9.7\nexport JAVA_OPT_EXT="-Xmx1g -Duser.home=/srv/${name}"\ncd $ROCKETMQ_HOME\nnohup sh bin/${program} -c ${root}/conf/${name}.conf &\n`;
  const broker = (id: number, role: string) =>
    `brokerName=a\nbrokerId=${id}\nbrokerRole=${role}\nbrokerIP1=127.0.0.1\nlistenPort=79${id}1\nnamesrvAddr=127.0.0.1:7876\nstorePathRootDir=/data/${id}\n`;
  writeFiles(root, {
    'bin/start-namesrv.sh': script('mqnamesrv', 'namesrv'),
    'bin/start-master.sh': script('mqbroker', 'master'),
    'bin/start-slave.sh': script('mqbroker', 'slave'),
    'conf/namesrv.conf': 'listenPort=7876\n',
    'conf/master.conf': broker(0, 'SYNC_MASTER'),
    'conf/slave.conf': broker(1, 'SLAVE'),
    'conf/controller.conf':
      'controllerDLegerGroup=c\ncontrollerDLegerPeers=n0-127.0.0.1:7878\ncontrollerDLegerSelfId=n0\ncontrollerStorePath=/data/c\n',
  });
  const paths = ['bin', 'conf'].map((name) => path.join(root, name));
  return await runbookFor({ paths, base: root, plan: 'master-slave-beside-old-nameservers' });
}

test('scripts given at their real location are run in their folder, and log paths use their user.home', async () => {
  await using root = await temporaryFolder();
  const { partsOf, runbook } = await siteIn(root.path);
  assert.deepEqual(commandsAmong(partsOf('start', 'master')), [`cd ${root.path}/bin && sh ./start-master.sh`]);
  assert.match(JSON.stringify(runbook), /in \/srv\/master\/logs\/rocketmqlogs/);
  assert.doesNotMatch(JSON.stringify(runbook), /~\/logs/);
});

test('a new controller gets a script next to the others, its own user.home, and a warning about mqshutdown', async () => {
  await using root = await temporaryFolder();
  const { preparation, rollbackOf } = await siteIn(root.path);
  assert.ok(
    editsAmong(preparation).includes(
      `${root.path}/bin/start-controller.sh:3 export JAVA_OPT_EXT='-Xmx1g -Duser.home=/srv/controller'`,
    ),
  );
  assert.doesNotMatch(JSON.stringify(preparation), /Copy \S+controller\.conf/);
  assert.match(JSON.stringify(rollbackOf('start', 'controller')), /stops every controller on this host/);
});

test("the new release's scripts are patched to respect JAVA_HOME if the old release's scripts did", async () => {
  await using root = await temporaryFolder();
  const later = await runbookFor({ paths: ['script-start'], from: '5.1.4' });
  assert.doesNotMatch(JSON.stringify(later.preparation), /find_java_home/);
  const edits = commandsAmong((await siteIn(root.path)).preparation).filter((line) => line.startsWith('sed '));
  const text = 'find_java_home()\n{\n  JAVA_HOME=/of/javac\n}\n\nfind_java_home\n\necho $JAVA_HOME\n';
  const scripts = ['runbroker.sh', 'runserver.sh'].map((name) => `mq-5.3.3/bin/${name}`);
  writeFiles(root.path, Object.fromEntries(scripts.map((name) => [name, text])));
  execFileSync('sh', ['-c', edits.join('\n')]);
  const javaOf = (script: string, JAVA_HOME: string) =>
    execFileSync('/bin/sh', [script], { cwd: root.path, env: { JAVA_HOME }, encoding: 'utf8' }).trim();
  for (const script of scripts)
    assert.deepEqual([javaOf(script, '/opt/jdk8'), javaOf(script, '')], ['/opt/jdk8', '/of/javac']);
});
