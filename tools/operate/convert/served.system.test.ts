import assert from 'node:assert/strict';
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { test } from 'node:test';
import { testVariants } from '../../../reference-impl/base/full-run.fixture.ts';
import { killOnDispose } from '../../../reference-impl/base/kill-on-dispose.fixture.ts';
import { createClient } from '../../api/index.ts';
import { reserveBrokerPort, reservePort } from '../../lab/machine/ports.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import { expectedContentsOf, temporaryFolder, unpack } from './convert.fixture.ts';

/**
 * True for sends whose response does not locate the message: a delayed message gets an offset in the schedule topic,
 * and a batch only its first offset.
 */
const isElsewhere = (key: string) => key.startsWith('key-delay') || key.startsWith('batch of');

/** A child process, with its output collected in `logged`. */
interface Server {
  readonly child: ChildProcess;
  readonly logged: string[];
}

async function start(running: AsyncDisposableStack, script: string, ...args: readonly string[]): Promise<Server> {
  const env = { ...process.env, ROCKETMQ_HOME: projectRoot, SWITCHLAB_LOG: 'warn', INIT_CWD: projectRoot };
  const file = path.join(projectRoot, script);
  const child = spawn(process.execPath, ['--disable-warning=ExperimentalWarning', file, ...args], { env });
  running.use(killOnDispose(child));
  const logged: string[] = [];
  child.stderr.on('data', (text) => logged.push(String(text)));
  for await (const line of createInterface({ input: child.stdout })) {
    logged.push(line);
    if (line.startsWith('ready ')) break;
  }
  return { child, logged };
}

function settings(folder: string, name: string, pairs: Readonly<Record<string, string | number | boolean>>): string {
  const file = path.join(folder, name);
  writeFileSync(
    file,
    Object.entries(pairs)
      .map(([key, value]) => `${key}=${value}\n`)
      .join(''),
  );
  return file;
}

for (const group of testVariants(['4.9.7-killed', '5.3.3-clean'])) {
  test(`${group}: the converted stores serve every acknowledged message in controller mode, also after a failover`, async (t) => {
    const folder = temporaryFolder(t);
    await using running = new AsyncDisposableStack();
    const namesrv = await reservePort();
    const controller = await reservePort();
    const namesrvAddr = `127.0.0.1:${namesrv}`;
    const sizes = {
      mappedFileSizeCommitLog: 32768,
      mappedFileSizeConsumeQueue: 6000,
      maxHashSlotNum: 100,
      maxIndexNum: 400,
    };
    const brokerConf = async (id: string) =>
      settings(folder, `${id}.conf`, {
        ...sizes,
        brokerName: 'broker-a',
        brokerIP1: '127.0.0.1',
        brokerIP2: '127.0.0.1',
        listenPort: await reserveBrokerPort(),
        namesrvAddr,
        enableControllerMode: true,
        controllerAddr: `127.0.0.1:${controller}`,
        allAckInSyncStateSet: true,
        storePathRootDir: path.join(folder, 'new', id),
        maxMessageSize: 8192,
      });
    const confs = [await brokerConf('n0'), await brokerConf('n1')];
    const args = [...unpack(group, folder), '--to', path.join(folder, 'new'), '--conf', confs[0]!];
    const conversion = await start(running, 'tools/cli/convert.ts', ...args);
    assert.match(conversion.logged.join('\n'), /Verified: \d{2,} records/);

    await start(
      running,
      'reference-impl/bin/mqnamesrv.ts',
      '-c',
      settings(folder, 'namesrv.conf', {
        listenPort: namesrv,
        kvConfigPath: path.join(folder, 'kvConfig.json'),
        enableControllerInNamesrv: true,
        controllerDLegerGroup: 'controllers',
        controllerDLegerPeers: `n0-127.0.0.1:${controller}`,
        controllerDLegerSelfId: 'n0',
        controllerStorePath: path.join(folder, 'controller'),
        mappedFileSize: 1048576,
      }),
    );
    const brokers = [];
    for (const conf of confs) brokers.push(await start(running, 'reference-impl/bin/mqbroker.ts', '-c', conf));

    const { toldStored } = expectedContentsOf(group);
    await using client = createClient({ namesrvAddr });
    const missing = async (consumerGroup: string) => {
      const read = new Set<string>();
      for (const topic of ['TopicA', 'TopicB']) {
        for await (const message of client.consume(topic, { group: consumerGroup, idleMs: 1000 })) {
          read.add(`${topic}/${message.queueId}/${message.queueOffset} ${message.keys ?? ''}`);
        }
      }
      const testMessages = toldStored.filter(([topic, , , key]) => /^Topic[AB]$/.test(topic) && !isElsewhere(key));
      return testMessages.filter(([topic, queue, offset, key]) => !read.has(`${topic}/${queue}/${offset} ${key}`));
    };
    assert.deepEqual(await missing('before'), []);
    await client.send('TopicA', 'first after the conversion');
    brokers[0]!.child.kill('SIGKILL');
    await once(brokers[0]!.child, 'exit');
    await client.send('TopicA', 'first after the switch');
    assert.deepEqual(await missing('after'), []);
  });
}
