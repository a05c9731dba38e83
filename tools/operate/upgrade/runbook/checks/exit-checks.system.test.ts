import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { test, type TestContext } from 'node:test';
import { execa } from 'execa';
import { propertiesText } from '../../../../base/text/properties-text.ts';
import { temporaryFolder } from '../../../../lab/machine/folders.ts';
import { runbookForFiles } from '../../testing/cases.fixture.ts';
import type { Files } from '../../testing/planned.fixture.ts';

const passed = [0, 'PASS: stopped'];
const failed = [1, 'FAIL: stopped'];

/** A NameServer, and a master and a slave on one host. */
function hostWithTwoBrokers(): Files {
  const files: Record<string, string> = { 'namesrv.conf': 'listenPort=9876\n' };
  for (const [brokerId, name] of ['exit-master', 'exit-slave'].entries()) {
    const brokerRole = brokerId === 0 ? 'ASYNC_MASTER' : 'SLAVE';
    const place = { brokerIP1: 'mq', listenPort: 10911 + brokerId * 10, storePathRootDir: `/data/${name}` };
    files[`${name}.conf`] = propertiesText({ brokerName: 'a', brokerId, brokerRole, namesrvAddr: 'mq:9876', ...place });
    files[`${name}.sh`] = `#!/bin/sh\nnohup sh /opt/rocketmq-4.9.7/bin/mqbroker -c /etc/mq/${name}.conf &\n`;
  }
  return files;
}

async function exitCheckOf(files: Files, server: string): Promise<string> {
  const { runbook } = await runbookForFiles(files, { plan: 'fixed-roles' });
  const stop = runbook.steps.find(({ effects, names }) => effects.process === 'stops' && names.includes(server))!;
  const { commands } = stop.after.find(({ name }) => name === 'stopped')!;
  return commands.find((part) => part.kind === 'shell')!.line;
}

/** Starts a process whose command line is that of a broker, and returns the function that ends it. */
async function startBroker(context: TestContext, conf: string): Promise<() => Promise<unknown>> {
  const args = ['-e', 'process.stdin.resume()', '--', 'org.apache.rocketmq.broker.BrokerStartup', '-c', conf];
  const child = spawn(process.execPath, args, { argv0: 'java' });
  context.after(() => child.kill());
  await once(child, 'spawn');
  return () => {
    child.stdin.end();
    return once(child, 'exit');
  };
}

async function resultOf(line: string, tools?: string) {
  const env = tools === undefined ? {} : { PATH: `${tools}:${process.env.PATH}` };
  const { exitCode, stdout } = await execa('sh', ['-c', line], { env, reject: false });
  return [exitCode, stdout];
}

test('the check of an exit fails until that broker has exited, whatever its neighbour does', async (context) => {
  const check = await exitCheckOf(hostWithTwoBrokers(), 'exit-slave');
  const endSlave = await startBroker(context, '/etc/mq/exit-slave.conf');
  assert.deepEqual(await resultOf(check), failed);
  await startBroker(context, '/etc/mq/exit-master.conf');
  assert.deepEqual(await resultOf(check), failed);
  await endSlave();
  assert.deepEqual(await resultOf(check), passed);
});

test('the check of an exit fails if the processes cannot be listed', async () => {
  await using tools = await temporaryFolder();
  writeFileSync(path.join(tools.path, 'ps'), '#!/bin/sh\nexit 1', { mode: 0o755 });
  assert.deepEqual(await resultOf(await exitCheckOf(hostWithTwoBrokers(), 'exit-slave'), tools.path), failed);
});

test('the check of a container passes only if Docker answers, and no longer lists it', async () => {
  const { 'exit-master.sh': _master, 'exit-slave.sh': _slave, ...files } = hostWithTwoBrokers();
  const run = (name: string) =>
    `docker run -d --name ${name} --net host -v ./${name}.conf:/b.conf -v /data:/data apache/rocketmq:4.9.7 sh mqbroker -c /b.conf\n`;
  const check = await exitCheckOf({ ...files, 'run.sh': run('exit-master') + run('exit-slave') }, 'exit-slave');
  assert.match(check, /docker ps -q --filter 'name=\^\/\?exit-slave\$'/);
  await using tools = await temporaryFolder();
  for (const [script, expected] of [
    ['echo 0123456789ab', failed],
    ['exit 1', failed],
    ['exit 0', passed],
  ] as const) {
    writeFileSync(path.join(tools.path, 'docker'), `#!/bin/sh\n${script}`, { mode: 0o755 });
    assert.deepEqual(await resultOf(check, tools.path), expected, script);
  }
});
