import { type ChildProcess, spawn } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import type { Release } from '../base/release.ts';
import { testBrokerSettings } from '../broker/test-broker.fixture.ts';

const bin = fileURLToPath(new URL('mqbroker.ts', import.meta.url));

export class BrokerProcess implements AsyncDisposable {
  readonly child: ChildProcess;
  readonly lines: string[] = [];
  /** The broker's log output, at level error. */
  logged = '';
  readonly exited: Promise<number | null>;

  constructor(release: Release, configFile: string) {
    const args = ['--disable-warning=ExperimentalWarning', bin, '--release', release, '-c', configFile];
    const env = { ...process.env, ROCKETMQ_HOME: tmpdir(), SWITCHLAB_LOG: 'error' };
    this.child = spawn(process.execPath, args, { env, stdio: ['ignore', 'pipe', 'pipe'] });
    this.child.stderr!.on('data', (text) => (this.logged += String(text)));
    this.exited = new Promise((resolve) => this.child.once('exit', resolve));
  }

  async ready(): Promise<Record<string, string>> {
    for await (const line of createInterface({ input: this.child.stdout! })) {
      this.lines.push(line);
      if (line.startsWith('ready ')) return JSON.parse(line.slice(6)) as Record<string, string>;
    }
    throw new Error(`the broker exited with ${await this.exited}: ${this.logged}`);
  }

  async [Symbol.asyncDispose]() {
    this.child.kill('SIGKILL');
    await this.exited;
  }
}

export async function writeBrokerConfigFile(folder: string, more: Record<string, string> = {}): Promise<string> {
  const settings = { ...(await testBrokerSettings(join(folder, 'store'))), ...more };
  const file = join(folder, 'broker.conf');
  writeFileSync(
    file,
    Object.entries(settings)
      .map(([key, value]) => `${key}=${value}\n`)
      .join(''),
  );
  return file;
}
