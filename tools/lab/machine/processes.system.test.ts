import assert from 'node:assert/strict';
import { existsSync, lstatSync, readFileSync, symlinkSync } from 'node:fs';
import path from 'node:path';
import { after, before, test } from 'node:test';
import { execa } from 'execa';
import { cacheFolder, type DisposableFolder, temporaryFolder } from './folders.ts';
import { Inconclusive, ProcessExit } from '../../base/errors.ts';
import { reservePort } from './ports.ts';
import { probeTcpAddress } from './probe.ts';
import { reapOrphans } from './process-registry.ts';
import { createProcess } from './processes.ts';
import type { TimelineRecorder } from '../run/timeline.ts';
import { until } from '../../base/waiting/until.ts';
import { RequestCode } from '../../../reference-impl/remoting/codes.ts';

let folder: DisposableFolder;
before(async () => {
  folder = await temporaryFolder();
});
after(async () => {
  await folder[Symbol.asyncDispose]();
});

function nodeProcess(name: string, script: string) {
  const logFile = path.join(folder.path, `${name}.log`);
  const events: string[] = [];
  const isReady = async () => readFileSync(logFile, 'utf8').split('\n').includes('ready');
  const spec = { command: process.execPath, args: ['-e', script], env: { WORD: 'hello' }, workingFolder: folder.path };
  const note: TimelineRecorder = (event) => events.push('what' in event ? event.what : '');
  return Object.assign(createProcess({ name, ...spec, logFile, isReady, note }), { events });
}

const serve = "console.log(process.env.WORD); console.log('ready'); setInterval(() => {}, 1000);";
const stateOf = (pid: number | undefined) => readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1]![0];
const gone = (pid: number | undefined) => !existsSync(`/proc/${pid}`) || stateOf(pid) === 'Z';

test('a process can be stopped and restarted, and appends to the same log', async () => {
  await using child = nodeProcess('again', serve);
  await child.start();
  await child.waitReady(5000);
  await child.stop(5000);
  assert.equal(child.state, 'ended');
  await child.start();
  await until(
    'the second log',
    () => readFileSync(child.logFile, 'utf8').match(/hello/g)?.length,
    (n) => n === 2,
    {
      deadlineMs: 5000,
    },
  );
  assert.equal(child.unexpectedExit, null);
  assert.deepEqual(child.events.slice(0, 4), ['started', 'serves', 'SIGTERM', 'ended, SIGTERM']);
});

test('a silenced process has ended, but closes no connection until it starts again', async () => {
  const port = await reservePort();
  await using child = nodeProcess(
    'silent',
    `require('net').createServer((one) => one.pipe(one)).listen(${port}, '127.0.0.1', () => console.log('ready'))`,
  );
  const ask = async (waitMs: number) =>
    (await probeTcpAddress({ address: `127.0.0.1:${port}`, question: Buffer.from('?'), waitMs })).outcome;
  await child.start();
  await child.waitReady(5000);
  await child.silence();
  assert.deepEqual([child.state, await ask(RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP)], ['ended', 'silent']);
  await child.start();
  await until(
    'it answers',
    () => ask(1000),
    (outcome) => outcome === 'answered',
    { deadlineMs: 5000 },
  );
  await child.silence();
  await child[Symbol.asyncDispose]();
  assert.deepEqual([gone(child.pid), child.unexpectedExit], [true, null]);
});

test('a process can be paused and resumed', async () => {
  await using child = nodeProcess('pause', serve);
  await child.start();
  child.pause();
  await until(
    'stopped',
    () => stateOf(child.pid),
    (state) => state === 'T',
    { deadlineMs: 15_000 },
  );
  child.resume();
  await until(
    'running',
    () => stateOf(child.pid),
    (state) => state !== 'T',
    { deadlineMs: 15_000 },
  );
});

test('an unexpected exit is recorded with the tail of the log', async () => {
  await using child = nodeProcess('dies', "console.log('last words'); process.exit(7)");
  await child.start();
  await assert.rejects(child.waitReady(5000), (thrown) => {
    assert.ok(thrown instanceof ProcessExit);
    assert.match(thrown.message, /dies exited unexpectedly: exit code 7\.\n[^]*last words$/);
    return true;
  });
  assert.ok(child.unexpectedExit instanceof ProcessExit);
});

test('stop() fails and kills a process that ignores SIGTERM', async () => {
  await using child = nodeProcess('stubborn', `process.on('SIGTERM', () => {}); ${serve}`);
  await child.start();
  await child.waitReady(5000);
  await assert.rejects(child.stop(300), /was still running 0\.3 s after SIGTERM/);
  assert.ok(gone(child.pid));
});

test('waitReady() times out with the last probe result if a process never becomes ready', async () => {
  await using child = nodeProcess('mute', 'setInterval(() => {}, 1000)');
  await child.start();
  await assert.rejects(child.waitReady(200), /mute did not start: not within 0\.2 s.* Last seen: false/);
});

test('two concurrent start() calls start only one process', async () => {
  await using child = nodeProcess('twice', serve);
  const starts = await Promise.allSettled([child.start(), child.start()]);
  assert.deepEqual(
    starts.map(({ status }) => status),
    ['fulfilled', 'rejected'],
  );
  assert.equal(child.events.filter((what) => what === 'started').length, 1);
});

test('a process that is disposed of during start() is never spawned', async () => {
  const child = nodeProcess('given-up', serve);
  const starting = child.start();
  await child[Symbol.asyncDispose]();
  await assert.rejects(starting, Inconclusive);
  assert.equal(child.pid, undefined);
});

test('starting a missing program, or killing a process that is not running, throws Inconclusive', async () => {
  const spec = { command: 'no-such-program', args: [], env: {}, workingFolder: folder.path };
  const logFile = path.join(folder.path, 'none.log');
  const child = createProcess({ name: 'none', ...spec, logFile, isReady: async () => true, note: () => undefined });
  await assert.rejects(child.start(), Inconclusive);
  await assert.rejects(child.kill(), Inconclusive);
});

const moduleUrl = (file: string) => JSON.stringify(path.join(import.meta.dirname, file));

/**
 * Returns the source of a module that starts a child with `createProcess`, and passes its pid to the function named by
 * `tell`.
 */
const startChild = (tell: string) => `
  import { createProcess } from ${moduleUrl('processes.ts')};
  const logFile = ${JSON.stringify(path.join(folder.path, 'orphan.log'))};
  const spec = { name: 'orphan', command: process.execPath, args: ['-e', 'setInterval(() => {}, 1000)'], env: {} };
  const child = createProcess({ ...spec, workingFolder: '/', logFile, isReady: async () => true, note() {} });
  await child.start();
  ${tell}(child.pid);`;

async function runner(module: string): Promise<string> {
  const args = ['--disable-warning=ExperimentalWarning', '--input-type=module', '-e', module];
  const { stdout } = await execa(process.execPath, args, { reject: false });
  return stdout;
}

test('child processes are killed when their runner exits', async () => {
  const pid = Number(await runner(`${startChild('console.log')} process.exit(0);`));
  await until(
    'the child is gone',
    () => gone(pid),
    (isGone) => isGone,
    { deadlineMs: 15_000 },
  );
});

test('reapOrphans kills the children of a runner that was killed', async () => {
  const pid = Number(await runner(`${startChild('console.log')} process.kill(process.pid, 'SIGKILL');`));
  assert.equal(gone(pid), false);
  assert.ok((await reapOrphans()) >= 1);
  await until(
    'the child is gone',
    () => gone(pid),
    (isGone) => isGone,
    { deadlineMs: 15_000 },
  );
});

test('reapOrphans tolerates a record that another run removes concurrently', async () => {
  const file = path.join(await cacheFolder('children'), '1-0-0');
  symlinkSync('gone', file);
  await reapOrphans();
  assert.equal(lstatSync(file, { throwIfNoEntry: false }), undefined);
});

test('children of a terminated worker thread are killed while its process keeps running', async () => {
  const post = "import { parentPort } from 'node:worker_threads'; const post = (pid) => parentPort.postMessage(pid);";
  const printed = await runner(`
    import { once } from 'node:events';
    import { Worker } from 'node:worker_threads';
    import { until } from ${moduleUrl('../../base/waiting/until.ts')};
    import { startTimeOf } from ${moduleUrl('process-registry.ts')};
    const worker = new Worker(${JSON.stringify(`${post} ${startChild('post')} for (;;);`)}, { eval: true });
    const [pid] = await once(worker, 'message');
    await worker.terminate();
    await until('the child has ended', () => startTimeOf(pid), (start) => start === null, { deadlineMs: 10_000 });
    console.log('gone');`);
  assert.equal(printed.trim(), 'gone');
});
