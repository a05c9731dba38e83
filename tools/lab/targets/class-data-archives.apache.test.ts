import assert from 'node:assert/strict';
import { once } from 'node:events';
import { existsSync, rmSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { execa } from 'execa';
import { temporaryFolder } from '../machine/folders.ts';
import { skipWithout } from '../machine/needs.fixture.ts';
import { type Role, roles } from '../settings/role.ts';
import { apacheTarget } from './apache.ts';
import { createClassDataArchives } from './class-data-archives.ts';
import { type StartEveryRole, type Target, nonLaunchingTarget } from './target.ts';

const skip = await skipWithout('java');

/** The JDK's debugger is a small program that waits for input. */
const idleProgram = ['-m', 'jdk.jdi/com.sun.tools.example.debug.tty.TTY'];

const startIdleJvms: StartEveryRole = async (target) => {
  const jvms = roles.map((role) => {
    const { args } = target.launch({ role, folder: '', configFile: '', hosts: {}, dials: {}, tls: [] });
    return execa('java', [...args, ...idleProgram], { reject: false });
  });
  await Promise.all(jvms.map((jvm) => once(jvm.stdout, 'data')));
  return {
    pidOf: (role) => jvms[roles.indexOf(role)]!.pid!,
    async [Symbol.asyncDispose]() {
      for (const jvm of jvms) jvm.kill('SIGKILL');
      await Promise.all(jvms);
    },
  };
};

test('the archives that an interrupted run did not write are created by the next run', { skip }, async () => {
  await using folder = await temporaryFolder();
  const archiveOf = (role: Role) => path.join(folder.path, `${role}.jsa`);
  const installation = { lib: path.join(folder.path, 'lib'), archiveOf };
  const plain = nonLaunchingTarget(apacheTarget('5.5.1'));
  const target: Target = {
    ...plain,
    launch: (spec) => ({
      ...plain.launch(spec),
      args: existsSync(archiveOf(spec.role)) ? [`-XX:SharedArchiveFile=${archiveOf(spec.role)}`] : [],
    }),
  };
  await createClassDataArchives(target, installation, startIdleJvms);
  const writtenMs = statSync(archiveOf('namesrv')).mtimeMs;

  for (const unwritten of [['broker', 'controller'], ['controller']] as const) {
    for (const role of unwritten) rmSync(archiveOf(role));
    writeFileSync(`${archiveOf(unwritten[0])}.new`, 'the start of an archive');
    await createClassDataArchives(target, installation, startIdleJvms);
    for (const role of roles) assert.ok(statSync(archiveOf(role)).size > 100_000, role);
  }
  assert.equal(statSync(archiveOf('namesrv')).mtimeMs, writtenMs);
});
