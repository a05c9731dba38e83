import assert from 'node:assert/strict';
import { type ChildProcessByStdio, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Readable } from 'node:stream';
import { after, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { directAddressBook } from '../base/address.ts';
import { freePort } from '../base/free-port.fixture.ts';
import { silentLog } from '../base/log.ts';
import { createRemotingClient } from '../remoting/client.ts';
import { RequestCode } from '../remoting/codes.ts';
import type { ClientTls } from '../remoting/types.ts';
import { createClientTls } from '../tls/client-tls.ts';
import { readTlsSettings } from '../tls/settings.ts';

const folder = mkdtempSync(join(tmpdir(), 'mqnamesrv-'));
after(() => rmSync(folder, { recursive: true }));

const mqnamesrv = fileURLToPath(new URL('mqnamesrv.ts', import.meta.url));
const deadlineMs = 20_000;

interface Finished {
  readonly code: number | null;
  readonly out: string;
  readonly err: string;
}

class Process {
  out = '';
  err = '';
  readonly #child: ChildProcessByStdio<null, Readable, Readable>;
  readonly #closed: Promise<unknown>;

  constructor(args: readonly string[], env: NodeJS.ProcessEnv) {
    const options = ['--disable-warning=ExperimentalWarning', mqnamesrv, ...args];
    this.#child = spawn(process.execPath, options, { env, stdio: ['ignore', 'pipe', 'pipe'], timeout: deadlineMs });
    this.#closed = once(this.#child, 'close');
    this.#child.stdout.on('data', (chunk) => (this.out += String(chunk)));
    this.#child.stderr.on('data', (chunk) => (this.err += String(chunk)));
  }

  async finished(): Promise<Finished> {
    await this.#closed;
    return { code: this.#child.exitCode, out: this.out, err: this.err };
  }

  async ready(): Promise<Record<string, string>> {
    for (;;) {
      const line = /^ready (.*)$/m.exec(this.out);
      if (line !== null) return JSON.parse(line[1]!) as Record<string, string>;
      const ended = this.#closed.then(() => {
        throw new Error(`ended without a ready line: ${this.err}`);
      });
      await Promise.race([once(this.#child.stdout, 'data'), ended]);
    }
  }

  kill(signal: NodeJS.Signals): void {
    this.#child.kill(signal);
  }
}

const home = { ...process.env, ROCKETMQ_HOME: folder, HOME: folder };

function run(args: readonly string[], env: NodeJS.ProcessEnv = home): Promise<Finished> {
  return new Process(args, env).finished();
}

function confFile(name: string, text: string): string {
  const file = join(folder, name);
  writeFileSync(file, text);
  return file;
}

for (const release of ['old', 'new'] as const) {
  test(`${release}: mqnamesrv prints Apache RocketMQ's boot messages and the ready line, and exits with 0 on SIGTERM`, async () => {
    const file = confFile(`${release}.conf`, `listenPort=0\nkvConfigPath=${folder}/kv.json\n`);
    const namesrv = new Process(['-c', file, '--release', release], home);
    const { remoting } = await namesrv.ready();
    const address = release === 'new' ? `, address ${remoting}` : '';
    assert.deepEqual(namesrv.out.split('\n'), [
      `load config properties file OK, ${file}`,
      `The Name Server boot success. serializeType=JSON${address}`,
      `ready {"remoting":"${remoting}"}`,
      '',
    ]);
    namesrv.kill('SIGTERM');
    assert.equal((await namesrv.finished()).code, 0);
  });
}

test('-h prints the usage', async () => {
  const { code, out } = await run(['-h']);
  assert.equal(code, 0);
  assert.match(out, /^usage: mqnamesrv .*--configFile/s);
});

test('an unknown option exits with 1, and prints the usage to stdout and the reason to stderr', async () => {
  const { code, out, err } = await run(['--nonsense']);
  assert.equal(code, 1);
  assert.match(out, /^usage: mqnamesrv/);
  assert.match(err, /--nonsense.*\[COMMAND_LINE_INVALID\]/s);
});

test('an unknown release exits with 1', async () => {
  const { code, err } = await run(['--release', 'newest']);
  assert.equal(code, 1);
  assert.match(err, /--release newest is none of old, new/);
});

test('a missing configuration file exits with 255, and the error names the file', async () => {
  const { code, out, err } = await run(['-c', '/nonexistent/ns.conf']);
  assert.equal(code, 255);
  assert.equal(out, '');
  assert.match(err, /\/nonexistent\/ns\.conf.*\[CONFIG_FILE_MISSING\]/);
});

test('without ROCKETMQ_HOME, mqnamesrv exits with 254, but -p still works', async () => {
  const { ROCKETMQ_HOME: _, ...homeless } = home;
  const refused = await run([], homeless);
  assert.equal(refused.code, 254);
  assert.match(refused.err, /^Please set the ROCKETMQ_HOME variable in your environment to match the location/);
  const printed = await run(['-p'], homeless);
  assert.equal(printed.code, 0);
  assert.match(printed.out, /^listenPort=9876$/m);
});

test("-p prints the file's settings, but only for keys that the release supports", async () => {
  const file = confFile('p.conf', 'listenPort=1234\nscanNotActiveBrokerInterval=77\n');
  const printed = await run(['-p', '-c', file]);
  assert.match(printed.out, /^listenPort=1234$/m);
  assert.match(printed.out, /^scanNotActiveBrokerInterval=77$/m);
  const old = await run(['--printConfigItem', '--release', 'old', '--configFile', file]);
  assert.doesNotMatch(old.out, /scanNotActiveBrokerInterval/);
});

test('a NameServer and its embedded controller have separate configStorePath values', async () => {
  const text = 'enableControllerInNamesrv=true\ncontrollerDLegerPeers=n0-127.0.0.1:1\ncontrollerDLegerSelfId=n0\n';
  const file = confFile('embedded.conf', text);
  const { out } = await run(['-p', '-c', file]);
  assert.deepEqual(out.match(/(?<=^configStorePath=).*$/gm), [file, join(folder, 'controller/controller.properties')]);
});

test('a long option may be shortened', async () => {
  const { code, out } = await run(['--printC']);
  assert.equal(code, 0);
  assert.match(out, /^listenPort=9876$/m);
});

test('unknown keys and invalid values are logged with file, line and the closest known key', async () => {
  const file = confFile('odd.conf', 'listenPort=0\n\nsupportActingMastr=true\nwaitSecondsForService=4x\n');
  const { err } = await run(['-p', '-c', file]);
  assert.match(err, /odd\.conf, line 3: supportActingMastr: unknown key; did you mean supportActingMaster\?/);
  assert.match(err, /odd\.conf, line 4: waitSecondsForService: not of type int: the default is used/);
});

test('a port in use exits with 255, and the error names the address', async () => {
  const holder = createServer();
  await new Promise<void>((resolve) => holder.listen(0, '127.0.0.1', resolve));
  const { port } = holder.address() as { port: number };
  const { code, out, err } = await run(['-c', confFile('used.conf', `listenPort=${port}\n`)]);
  holder.close();
  assert.equal(code, 255);
  assert.doesNotMatch(out, /ready/);
  assert.match(err, new RegExp(`127\\.0\\.0\\.1:${port}.*\\[PORT_IN_USE\\]`, 's'));
});

test('the output includes the boot message and address of an embedded controller', async () => {
  const holder = createServer();
  await new Promise<void>((resolve) => holder.listen(0, '127.0.0.1', resolve));
  const { port } = holder.address() as { port: number };
  await new Promise((resolve) => holder.close(resolve));
  const text = `listenPort=0\nenableControllerInNamesrv=true\ncontrollerDLegerGroup=g\ncontrollerDLegerSelfId=n0
controllerDLegerPeers=n0-127.0.0.1:${port}\ncontrollerStorePath=${folder}/controller\nkvConfigPath=${folder}/kv2.json\n`;
  const namesrv = new Process(['-c', confFile('embedded.conf', text)], home);
  const addresses = await namesrv.ready();
  assert.deepEqual(Object.values(addresses).includes(`127.0.0.1:${port}`), true);
  assert.match(namesrv.out, /^The ControllerManager boot success\. serializeType=JSON$/m);
  namesrv.kill('SIGINT');
  assert.equal((await namesrv.finished()).code, 0);
});

test("an update of an embedded controller's settings survives a restart", async () => {
  const controller = `127.0.0.1:${await freePort()}`;
  const listenPort = await freePort();
  const file = confFile(
    'updated.conf',
    `listenPort=${listenPort}\nenableControllerInNamesrv=true\ncontrollerDLegerGroup=g\ncontrollerDLegerSelfId=n0\n` +
      `controllerDLegerPeers=n0-${controller}\ncontrollerStorePath=${join(folder, 'updated')}\n`,
  );
  const askOnce = async (code: number, body: string) => {
    const server = new Process(['-c', file], home);
    const client = createRemotingClient({ release: 'new', log: silentLog, addressBook: directAddressBook });
    try {
      assert.equal((await server.ready()).remoting, `127.0.0.1:${listenPort}`);
      return await client.invoke(controller, { code, body: Buffer.from(body) }, deadlineMs);
    } finally {
      await client.close();
      server.kill('SIGKILL');
      await server.finished();
    }
  };
  assert.equal((await askOnce(RequestCode.UPDATE_CONTROLLER_CONFIG, 'electMasterMaxRetryCount=7\n')).code, 0);
  assert.match(String((await askOnce(RequestCode.GET_CONTROLLER_CONFIG, '')).body), /^electMasterMaxRetryCount=7$/m);
});

test('-D options in JAVA_OPT_EXT configure TLS', async () => {
  const file = confFile('secure.conf', 'listenPort=0\n');
  const process = new Process(['-c', file], { ...home, JAVA_OPT_EXT: '-Xmx1g -Dtls.server.mode=enforcing' });
  const { remoting } = await process.ready();
  const ask = async (tls: ClientTls | null) => {
    const client = createRemotingClient({ release: 'new', log: silentLog, addressBook: directAddressBook, tls });
    try {
      return (await client.invoke(remoting!, { code: RequestCode.GET_NAMESRV_CONFIG }, deadlineMs)).code;
    } finally {
      await client.close();
    }
  };
  assert.equal(await ask(createClientTls(readTlsSettings(new Map(), 'new'))), 0);
  await assert.rejects(ask(null), { code: 'REMOTING_CONNECTION_CLOSED' });
  process.kill('SIGTERM');
  await process.finished();
});
