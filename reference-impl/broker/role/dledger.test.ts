import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, truncateSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { fileURLToPath } from 'node:url';
import { freePort } from '../../base/free-port.fixture.ts';
import { SwitchlabError } from '../../base/errors.ts';
import type { Release } from '../../base/release.ts';
import type { BrokerConfig } from '../../config/broker.ts';
import { decodeProperties } from '../../message/properties.ts';
import { decodeRecords } from '../../message/record.ts';
import { startTestNamesrv } from '../../namesrv/test-namesrv.fixture.ts';
import { type TestBroker, startTestBroker, until } from '../test-broker.fixture.ts';
import { RequestCode } from '../../remoting/codes.ts';

// Ten times as fast as DLedger's defaults, so a lost leader is detected after 600 ms.
process.env.SWITCHLAB_RAFT_HEARTBEAT_MS = '200';

class Group {
  readonly members = new Map<string, TestBroker>();
  readonly #root: string;
  readonly #peers: string;
  readonly #namesrvAddr: string;
  readonly #release: Release;

  constructor(t: TestContext, ports: readonly number[], namesrvAddr: string, release: Release) {
    this.#release = release;
    this.#root = mkdtempSync(join(tmpdir(), 'dledger-group-'));
    this.#peers = ports.map((port, i) => `n${i}-127.0.0.1:${port}`).join(';');
    this.#namesrvAddr = namesrvAddr;
    t.after(async () => {
      for (const id of this.members.keys()) await this.stop(id);
      rmSync(this.#root, { recursive: true });
    });
  }

  get ids(): string[] {
    return this.#peers.split(';').map((peer) => peer.split('-')[0]!);
  }

  async start(id: string, sizes: Partial<BrokerConfig> = { mappedFileSizeCommitLog: 1048576 }): Promise<void> {
    const settings = {
      namesrvAddr: this.#namesrvAddr,
      enableDLegerCommitLog: true,
      dLegerGroup: 'broker-a',
      dLegerPeers: this.#peers,
      dLegerSelfId: id,
      slaveReadEnable: true,
      ...sizes,
    };
    this.members.set(id, await startTestBroker(this.#release, settings, this.store(id)));
  }

  async stop(id: string): Promise<void> {
    const member = this.members.get(id);
    this.members.delete(id);
    await member?.stop();
  }

  dledgerAddress(id: string): string {
    return this.#peers
      .split(';')
      .find((peer) => peer.startsWith(`${id}-`))!
      .slice(id.length + 1);
  }

  store(id: string): string {
    return join(this.#root, id);
  }

  async master(topic = 'T'): Promise<[id: string, member: TestBroker]> {
    let found: [string, TestBroker] | undefined;
    let seen = 'nothing';
    await until(
      async () => {
        for (const [id, member] of this.members) {
          const { code, remark } = await member.send(topic);
          if (code === 0) found = [id, member];
          else seen = `${id}: ${code} ${remark}`;
        }
        return found !== undefined;
      },
      () => seen,
      20_000,
    );
    return found!;
  }
}

async function stoppedGroup(t: TestContext, size: number, release: Release) {
  const namesrv = await startTestNamesrv(release);
  const ports = await Promise.all(Array.from({ length: size }, () => freePort()));
  const brokers = new Group(t, ports, namesrv.address, release);
  t.after(() => namesrv[Symbol.asyncDispose]());
  return { brokers, namesrv };
}

async function group(t: TestContext, size: number, release: Release = 'old') {
  const found = await stoppedGroup(t, size, release);
  for (const id of found.brokers.ids) await found.brokers.start(id);
  return found;
}

async function bodies(member: TestBroker, topic: string): Promise<string[]> {
  const found: string[] = [];
  for (;;) {
    const answer = await member.pull(topic, 0, found.length);
    if (answer.code !== 0) return found;
    found.push(...decodeRecords(answer.body!).map(({ body }) => Buffer.from(body).toString()));
  }
}

// A release 5 slave refuses a send earlier, with a different code.
for (const [release, refused] of [
  ['old', 14],
  ['new', 2],
] as const) {
  test(`${release}: three brokers elect a master, replicate, and lose nothing on failover`, async (t) => {
    const { brokers, namesrv } = await group(t, 3, release);
    const [firstId, first] = await brokers.master('Warm');
    for (const [id, member] of brokers.members) {
      if (id !== firstId) assert.equal((await member.send('Warm')).code, refused, 'a slave stores nothing');
    }
    const followerIds = brokers.ids.filter((id) => id !== firstId).map((id) => String(Number(id.slice(1)) + 1));
    let ids = '';
    await until(
      async () => {
        const addresses = (await namesrv.route('Warm'))?.brokerDatas[0]?.brokerAddrs ?? new Map<number, string>();
        ids = [...addresses.keys()].sort((a, b) => a - b).join();
        return ids === [0, ...followerIds].join();
      },
      () => `the route names ${ids}`,
    );
    await first.send('T', '', { body: 'first' });
    for (const member of brokers.members.values()) {
      await until(
        async () => (await bodies(member, 'T')).length === 1,
        () => 'a slave does not have topic and message',
        copiedMs,
      );
    }
    const sent = Array.from({ length: 200 }, (_, i) => `message ${i}`);
    const answers = await Promise.all(sent.map((body) => first.send('T', '', { body })));
    assert.deepEqual(new Set(answers.map(({ code }) => code)), new Set([0]));
    await brokers.stop(firstId);
    const [secondId, second] = await brokers.master('Warm');
    assert.notEqual(secondId, firstId);
    assert.deepEqual((await bodies(second, 'T')).sort(), ['first', ...sent].sort());
    assert.equal((await second.send('T', '', { body: 'more' })).code, 0);
    await brokers.start(firstId);
    const back = brokers.members.get(firstId)!;
    await until(
      async () => (await bodies(back, 'T')).includes('more'),
      () => 'the returned broker has not caught up',
    );
    assert.deepEqual(await bodies(back, 'T'), await bodies(second, 'T'));
  });

  test(`${release}: without a majority nothing is acknowledged`, async (t) => {
    const { brokers } = await group(t, 3, release);
    const sendAlone = async () => {
      for (const id of brokers.ids) if (!brokers.members.has(id)) await brokers.start(id);
      const [leaderId, leader] = await brokers.master();
      await Promise.all(brokers.ids.filter((id) => id !== leaderId).map((id) => brokers.stop(id)));
      return [leader, await leader.send('T', '', { body: 'unsafe' })] as const;
    };
    let [master, answer] = await sendAlone();
    // The send must reach a leader, but that steps down if its followers take more than 600 ms to stop.
    for (let left = 4; left > 0 && answer.code === refused; left--) [master, answer] = await sendAlone();
    assert.equal(answer.code, 1);
    assert.match(answer.remark!, /broker busy|UNKNOWN_ERROR/);
    await until(
      async () => (await master.send('T')).code === refused,
      () => 'the leader without followers is still master',
    );
  });
}

/** A slave that missed the first table sync retries every 10 s. */
const copiedMs = 30_000;

test('slaves have a new topic by the time its creation is acknowledged', async (t) => {
  const { brokers } = await group(t, 3);
  const queues = { readQueueNums: '1', writeQueueNums: '1', perm: '6', topicFilterType: 'SINGLE_TAG', order: 'false' };
  /** Creates a topic, and returns the slaves that lack it. Null if this broker is no longer the master. */
  const lacking = async (masterId: string, topic: string): Promise<string[] | null> => {
    const master = brokers.members.get(masterId)!;
    const { code } = await master.ask(RequestCode.UPDATE_AND_CREATE_TOPIC, {
      topic,
      defaultTopic: 'TBW102',
      ...queues,
    });
    if (code !== 0) return null;
    const slaveIds = brokers.ids.filter((id) => id !== masterId);
    const tables = await Promise.all(
      slaveIds.map(async (id) =>
        (await brokers.members.get(id)!.ask(RequestCode.GET_ALL_TOPIC_CONFIG)).body!.toString(),
      ),
    );
    return slaveIds.filter((_, i) => !tables[i]!.includes(`"${topic}"`));
  };
  let asked = 0;
  /** The number of topics that all slaves have copied from the current master. */
  let copied = 0;
  let [masterId] = await brokers.master();
  const areCopied = async (): Promise<boolean> => {
    const lacked = await lacking(masterId, `Topic-${++asked}`);
    if (lacked === null) {
      [masterId] = await brokers.master();
      copied = 0;
    } else {
      if (copied > 0) assert.deepEqual(lacked, [], `Topic-${asked}`);
      if (lacked.length === 0) copied++;
    }
    return copied === 20;
  };
  await until(areCopied, () => `${copied} topics copied by all`, 30_000);
});

test('a leadership transfer makes the requested broker the master', async (t) => {
  const { brokers } = await group(t, 3);
  await brokers.master();
  const [, { client }] = [...brokers.members][0]!;
  const ask = async (id: string, code: number, more: object = {}) => {
    const body = { group: 'broker-a', remoteId: id, localId: id, leaderId: id, ...more };
    const request = { code, body: Buffer.from(JSON.stringify(body)) };
    return JSON.parse((await client.invoke(brokers.dledgerAddress(id), request, 10_000)).body!.toString());
  };
  const leader = async (): Promise<string | undefined> => (await ask('n0', 50000)).leaderId;
  assert.equal(Object.keys((await ask('n1', 50000)).peers).length, 3);
  const firstId = await leader();
  const wantedId = brokers.ids.find((id) => id !== firstId)!;
  let answer = 'nothing';
  // Retry, as an operator would: another broker can win the vote, or the leader can change meanwhile.
  await until(
    async () => {
      if ((await brokers.members.get(wantedId)!.send('T')).code === 0) return true;
      const leaderId = await leader();
      if (leaderId === undefined || leaderId === wantedId) return false;
      const { term } = await ask(leaderId, 51005, { term: 99, transferId: leaderId, transfereeId: wantedId });
      answer = JSON.stringify(await ask(leaderId, 51005, { term, transferId: leaderId, transfereeId: wantedId }));
      return false;
    },
    () => `${wantedId} does not lead: ${answer}`,
    20_000,
  );
});

test("a single-member group serves, and uses DLedger's file layout", async (t) => {
  const { brokers } = await group(t, 1);
  const [, only] = await brokers.master();
  for (let i = 0; i < 10; i++) assert.equal((await only.send('T', '', { body: `${i}` })).code, 0);
  await brokers.stop('n0');
  const folder = join(brokers.store('n0'), 'dledger-n0');
  assert.deepEqual(
    readdirSync(folder)
      .filter((name) => !name.endsWith('.bak'))
      .sort(),
    ['checkpoint', 'currterm', 'data', 'index'],
  );
  assert.deepEqual(readdirSync(join(folder, 'data')), ['0'.repeat(20)]);
  assert.ok(!existsSync(join(brokers.store('n0'), 'commitlog')));
  await brokers.start('n0');
  assert.equal((await bodies(brokers.members.get('n0')!, 'T')).length, 11);
});

const golden = new URL('../../../golden/dledger/', import.meta.url);

interface Expected {
  readonly entries: readonly (readonly [...place: [number, number, number, number], string, number, number, string])[];
}

for (const name of ['5.3.3-clean', '5.5.0-killed']) {
  test(`the stores of an Apache group (${name}) are served with every message, and accept new sends`, async (t) => {
    const { brokers } = await stoppedGroup(t, 3, 'new');
    execFileSync('tar', [
      '-xzf',
      fileURLToPath(new URL(`${name}.tar.gz`, golden)),
      '-C',
      join(brokers.store('n0'), '..'),
    ]);
    for (const id of brokers.ids) {
      // The archive contains only the used part of the index file.
      truncateSync(join(brokers.store(id), `dledger-${id}/index`, '0'.repeat(20)), 167772160);
      await brokers.start(id, {
        mappedFileSizeCommitLog: 32768,
        mappedFileSizeConsumeQueue: 6000,
        maxHashSlotNum: 100,
        maxIndexNum: 400,
      });
    }
    const [, master] = await brokers.master();
    assert.equal((await master.ask(RequestCode.GET_BROKER_HA_STATUS)).code, 1, 'there is no HA service to tell of');
    const { entries } = JSON.parse(readFileSync(new URL(`${name}.expected.json`, golden), 'utf8')) as Expected;
    const testEntries = entries.filter(([, , , , topic]) => /^(Topic[AB]|Early)$/.test(topic));
    assert.ok(testEntries.length > 30);
    for (const [, , , , topic, queue, offset, key] of testEntries) {
      const { code, body } = await master.pull(topic, queue, offset);
      assert.equal(code, 0, `${topic}/${queue}/${offset}`);
      const [record] = decodeRecords(body!);
      assert.equal(record!.queueOffset, offset);
      assert.equal(decodeProperties(record!.properties).get('KEYS') ?? '', key);
    }
  });
}

const illegal = [
  ['no group', { dLegerGroup: '' }, 'DLEDGER_GROUP_MISSING'],
  ['no peers', { dLegerPeers: '' }, 'DLEDGER_PEERS_ILLEGAL'],
  ['an id that is no peer', { dLegerSelfId: 'n7' }, 'DLEDGER_SELF_ID_ILLEGAL'],
  ['an id without a number', { dLegerPeers: 'nx-127.0.0.1:1', dLegerSelfId: 'nx' }, 'DLEDGER_SELF_ID_ILLEGAL'],
] as const;

for (const [title, settings, code] of illegal) {
  test(`a DLedger broker with ${title} does not start`, async () => {
    const good = { enableDLegerCommitLog: true, dLegerGroup: 'g', dLegerPeers: 'n0-127.0.0.1:1', dLegerSelfId: 'n0' };
    const start = startTestBroker('old', { ...good, ...settings });
    await assert.rejects(start, (error) => error instanceof SwitchlabError && error.code === code);
  });
}
