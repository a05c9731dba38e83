// Tests a broker on a small disk. The test reruns itself in a mount namespace, with TMPDIR on a tmpfs.
// `replicasPerDiskPartition` cannot simulate this: its quota triggers deletion but rejects no sends, so fast producers
// exceed it.
// To use other sizes:
//   SWITCHLAB_STORED_MIB=20480 SWITCHLAB_DISK_MIB=1024 npm run unit -- reference-impl/bin/small-disk.long.test.ts
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { directAddressBook } from '../base/address.ts';
import { systemDisk } from '../base/disk.ts';
import { silentLog } from '../base/log.ts';
import { pullFields, sendFields, until } from '../broker/test-broker.fixture.ts';
import { decodeRecords } from '../message/record.ts';
import { createRemotingClient } from '../remoting/client.ts';
import { RequestCode, ResponseCode } from '../remoting/codes.ts';
import type { ExtFields, RemotingCommand } from '../remoting/types.ts';
import { BrokerProcess, writeBrokerConfigFile } from './broker-process.fixture.ts';

const mib = 1_048_576;
const storedBytes = Number(process.env.SWITCHLAB_STORED_MIB ?? 512) * mib;
const diskBytes = Number(process.env.SWITCHLAB_DISK_MIB ?? 64) * mib;
const segmentBytes = diskBytes / 64;
const bodyBytes = segmentBytes / 32;
const queueIds = [0, 1, 2, 3];
const inFlight = 8;
const timerEvery = 20;
/**
 * Tolerated memory growth. Garbage collection alone varies the RSS by 50 MiB; leaking messages would add 256 MiB or
 * more.
 */
const memoryNoiseMib = 100;
/** Tolerated growth in file count: one disk's worth of segments. A broker that deleted none would add 256. */
const filesNoise = 64;

interface Sample {
  readonly storedMib: number;
  readonly diskMib: number;
  readonly memoryMib: number;
  readonly files: number;
}

function filesIn(folder: string): { readonly count: number; readonly bytes: number } {
  let count = 0;
  let bytes = 0;
  for (const entry of readdirSync(folder, { recursive: true, withFileTypes: true })) {
    if (!entry.isFile()) continue;
    // The broker may have deleted the file since the listing.
    const found = statSync(join(entry.parentPath, entry.name), { throwIfNoEntry: false });
    count++;
    bytes += (found?.blocks ?? 0) * 512;
  }
  return { count, bytes };
}

const memoryOf = (pid: number) =>
  Number(execFileSync('ps', ['-o', 'rss=', '-p', String(pid)], { encoding: 'utf8' })) * 1024;
const largest = (values: readonly number[]) => Math.max(...values);

type Ask = (code: number, extFields: ExtFields, body?: Buffer) => Promise<RemotingCommand>;

/** Produces and consumes the test's messages, and verifies what consumers receive. */
class Traffic {
  readonly #ask: Ask;
  /** Sequence number of each acknowledged message, by queue and offset. */
  readonly #acknowledged = queueIds.map(() => new Map<number, number>());
  readonly #count = Math.ceil(storedBytes / bodyBytes);
  sent = 0;
  timers = 0;
  refusals = 0;
  /** Number of pulls that the broker redirected to a later offset. */
  movedOn = 0;

  constructor(ask: Ask) {
    this.#ask = ask;
  }

  get isOver(): boolean {
    return this.sent >= this.#count;
  }

  async produce(): Promise<void> {
    const body = Buffer.alloc(bodyBytes, 'x');
    while (!this.isOver) {
      const number = this.sent++;
      body.writeUInt32BE(number);
      const queueId = number % queueIds.length;
      const answer = await this.#send('T', `KEYS\u0001k${number}\u0002`, queueId, body);
      this.#acknowledged[queueId]!.set(Number(answer.extFields!.queueOffset), number);
      if (number % timerEvery > 0) continue;
      await this.#send('Timer', 'TIMER_DELAY_SEC\u00012\u0002', 0, Buffer.from('late'));
      this.timers++;
    }
  }

  /** Retries until the send succeeds: with a full disk, the broker rejects sends until it has deleted old segments. */
  async #send(topic: string, properties: string, queueId: number, body: Buffer): Promise<RemotingCommand> {
    for (;;) {
      const answer = await this.#ask(RequestCode.SEND_MESSAGE_V2, sendFields(topic, properties, { queueId }), body);
      if (answer.code === ResponseCode.SUCCESS) return answer;
      assert.equal(answer.code, ResponseCode.SERVICE_NOT_AVAILABLE, answer.remark ?? '');
      this.refusals++;
      await new Promise((resolve) => setTimeout(resolve, 20));
    }
  }

  /** Consumes more slowly than the broker deletes, so the consumer keeps falling behind the queue's minimum offset. */
  async consumeSlowly(queueId: number): Promise<void> {
    for (let offset = 0; !this.isOver;) {
      const next = await this.#pull(queueId, offset);
      assert.ok(next >= offset, `sent back from ${offset} to ${next}`);
      offset = next;
      await new Promise((resolve) => setTimeout(resolve, 100));
    }
  }

  async #pull(queueId: number, offset: number): Promise<number> {
    const { code, extFields, body } = await this.#ask(RequestCode.PULL_MESSAGE, pullFields('T', queueId, offset));
    const next = Number(extFields!.nextBeginOffset);
    if (code === ResponseCode.PULL_OFFSET_MOVED || code === ResponseCode.PULL_RETRY_IMMEDIATELY) this.movedOn++;
    else if (code === ResponseCode.SUCCESS) this.#check(queueId, body!);
    else assert.equal(code, ResponseCode.PULL_NOT_FOUND);
    return next;
  }

  #check(queueId: number, body: Buffer): void {
    for (const record of decodeRecords(body)) {
      const number = Buffer.from(record.body).readUInt32BE();
      const acknowledged = this.#acknowledged[queueId]!.get(record.queueOffset);
      // A message can be consumed before the response to its send arrives.
      assert.ok(acknowledged === undefined || acknowledged === number);
    }
  }

  /** Reads and verifies the messages remaining in a queue, and returns their count. */
  async readAll(queueId: number): Promise<number> {
    const found = await this.#ask(RequestCode.GET_MIN_OFFSET, { topic: 'T', queueId: String(queueId) });
    const first = Number(found.extFields!.offset);
    const left = [...this.#acknowledged[queueId]!.keys()].filter((offset) => offset >= first);
    for (let offset = first; offset <= largest(left);) {
      const { code, extFields, body } = await this.#ask(RequestCode.PULL_MESSAGE, pullFields('T', queueId, offset));
      if (code === ResponseCode.PULL_OFFSET_MOVED) {
        // The broker is still deleting old segments.
        assert.ok(Number(extFields!.nextBeginOffset) > offset);
        offset = Number(extFields!.nextBeginOffset);
        continue;
      }
      assert.equal(code, ResponseCode.SUCCESS, `queue ${queueId}, offset ${offset} of [${first}, ${largest(left)}]`);
      this.#check(queueId, body!);
      offset += decodeRecords(body!).length;
    }
    assert.ok(first > 0);
    return left.length;
  }

  async timersDelivered(): Promise<number> {
    const { extFields } = await this.#ask(RequestCode.GET_MAX_OFFSET, { topic: 'Timer', queueId: '0' });
    return Number(extFields!.offset);
  }
}

function runOnSmallDisk(t: TestContext): void {
  const disk = mkdtempSync(join(tmpdir(), 'small-disk-'));
  t.after(() => rmSync(disk, { recursive: true }));
  const mounting = ['-rm', 'sh', '-c', `mount -t tmpfs -o size=${diskBytes} tmpfs "$TMPDIR" && exec "$@"`, 'sh'];
  const env = { ...process.env, TMPDIR: disk, NODE_TEST_CONTEXT: undefined };
  const run = (...command: string[]) => spawnSync('unshare', [...mounting, ...command], { env, encoding: 'utf8' });
  if (run('true').status !== 0) return t.skip('allow user and mount namespaces (unshare -rm)');
  const { status, stdout, stderr } = run(process.execPath, import.meta.filename);
  assert.equal(status, 0, stdout + stderr);
  t.diagnostic(stdout);
}

test(`a broker stores ${storedBytes / mib} MiB on a disk of ${diskBytes / mib} MiB without growing in memory`, async (t) => {
  if (systemDisk.totalBytes(tmpdir()) > diskBytes) return runOnSmallDisk(t);
  const folder = mkdtempSync(join(tmpdir(), 'small-disk-'));
  const client = createRemotingClient({ release: 'new', log: silentLog, addressBook: directAddressBook });
  t.after(async () => {
    await client.close();
    rmSync(folder, { recursive: true, force: true });
  });
  const settings = {
    mappedFileSizeCommitLog: segmentBytes,
    mappedFileSizeConsumeQueue: 50 * 20,
    mappedFileSizeTimerLog: 50 * 52,
    maxIndexNum: 200,
    maxHashSlotNum: 100,
    diskMaxUsedSpaceRatio: 75,
    cleanFileForciblyEnable: true,
    deleteCommitLogFilesInterval: 5,
    deleteConsumeQueueFilesInterval: 5,
  };
  const texts = Object.entries(settings).map(([key, value]) => [key, String(value)]);
  await using broker = new BrokerProcess('new', await writeBrokerConfigFile(folder, Object.fromEntries(texts)));
  const address = (await broker.ready()).remoting!;
  const traffic = new Traffic((code, extFields, body) =>
    client.invoke(address, { code, extFields, body: body ?? null }, 20_000),
  );
  const samples: Sample[] = [];
  const measure = () => {
    const { count: files, bytes } = filesIn(folder);
    const storedMib = Math.round((traffic.sent * bodyBytes) / mib);
    const memoryMib = Math.round(memoryOf(broker.child.pid!) / mib);
    samples.push({ storedMib, diskMib: Math.round(bytes / mib), memoryMib, files });
  };
  const measuring = setInterval(measure, 500);
  t.after(() => clearInterval(measuring));
  const producers = Array.from({ length: inFlight }, () => traffic.produce());
  await Promise.all([...producers, ...queueIds.map((queueId) => traffic.consumeSlowly(queueId))]);
  measure();
  clearInterval(measuring);
  for (const sample of samples.filter((_, i) => i % Math.ceil(samples.length / 20) === 0))
    t.diagnostic(JSON.stringify(sample));
  const { refusals, movedOn } = traffic;

  let left = 0;
  for (const queueId of queueIds) left += await traffic.readAll(queueId);
  t.diagnostic(JSON.stringify({ refusals, movedOn, left }));
  assert.ok(left * bodyBytes > diskBytes / 2, `${left} messages are left`);
  assert.ok(movedOn > 0);
  // If the disk holds less than two seconds of traffic, some timer messages are deleted before they are due.
  await until(
    async () => (await traffic.timersDelivered()) > 0,
    () => `none of ${traffic.timers} timer messages came`,
  );
  const early = samples.slice(0, samples.length / 2);
  const late = samples.slice(samples.length / 2);
  const growth = (what: 'memoryMib' | 'files') =>
    largest(late.map((sample) => sample[what])) - largest(early.map((sample) => sample[what]));
  const ends = JSON.stringify([early.at(-1), late.at(-1)]);
  assert.ok(growth('memoryMib') < memoryNoiseMib && growth('files') < filesNoise, ends);
  // The broker must reject sends before the disk fills up, so the log shows no failed write.
  assert.deepEqual(
    broker.logged.split('\n').filter((line) => line !== '' && !line.includes('the disk is full')),
    [],
  );
});
