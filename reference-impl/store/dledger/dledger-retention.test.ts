import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { testVariants } from '../../base/full-run.fixture.ts';
import { systemClock } from '../../base/clock.ts';
import { silentLog } from '../../base/log.ts';
import { seededRandom } from '../../base/random.ts';
import { until } from '../../broker/test-broker.fixture.ts';
import { RaftDriver } from '../../dledger/driver.ts';
import { dledgerTimings } from '../../raft/options.ts';
import { openStore } from '../open.ts';
import { testMessage, assertAppended, storeOptions, temporaryFolder } from '../store.fixture.ts';
import type { MessageStore } from '../types.ts';

const peerIds = ['n0', 'n1', 'n2'];
const timings = {
  ...dledgerTimings,
  heartBeatTimeIntervalMs: 100,
  minVoteIntervalMs: 30,
  maxVoteIntervalMs: 100,
  maxPushTimeOutMs: 100,
  requestTimeoutMs: 200,
};

class Group {
  root = '';
  readonly #drivers = new Map<string, RaftDriver>();
  readonly stores = new Map<string, MessageStore>();
  /** The members that are partitioned from the others. */
  readonly away = new Set<string>();

  folderOf(id: string): string {
    return join(this.root, id, `dledger-${id}`);
  }

  async start(selfId: string): Promise<void> {
    const root = join(this.root, selfId);
    const folder = this.folderOf(selfId);
    const dledger = { folder, dataPath: join(folder, 'data') };
    const sizes = { mappedFileSizeConsumeQueue: 200, maxIndexNum: 20 };
    const store = await openStore(storeOptions(root, { confirmOffsetLimitsDispatch: true, dledger, ...sizes }));
    const log = store.dledger!;
    const raft = { group: 'broker-a', selfId, peerIds, segmentBytes: store.segmentSize, timings };
    const driver = new RaftDriver({
      raft: { ...raft, random: seededRandom(Number(selfId.slice(1))), kind: 'COMMIT_LOG' },
      store: log,
      clock: systemClock,
      log: silentLog,
      send: async (to, request) => {
        if (this.away.has(to) || this.away.has(selfId)) return null;
        return (
          (await this.#drivers
            .get(to)
            ?.request(request)
            .catch(() => null)) ?? null
        );
      },
      apply() {},
      applied: (index) => store.setConfirmOffset(log.endOf(index)),
      schedule: setImmediate,
    });
    log.appendedBy(driver);
    this.stores.set(selfId, store);
    this.#drivers.set(selfId, driver);
    driver.start();
  }

  async leader(): Promise<string> {
    const leads = () => peerIds.find((id) => this.#drivers.get(id)?.status.serving);
    await until(
      () => leads() !== undefined,
      () => 'nobody leads',
      20_000,
    );
    return leads()!;
  }

  async stop(id: string): Promise<void> {
    await this.#drivers.get(id)!.stop();
    await this.stores.get(id)!.close();
    this.#drivers.delete(id);
    this.stores.delete(id);
  }

  /** Returns a member's state as consumers would see it. */
  seenOf(id: string) {
    const store = this.stores.get(id)!;
    const queue = (topic: string) => [store.minOffsetInQueue(topic, 0), store.maxOffsetInQueue(topic, 0)];
    const { minPhyOffset, confirmOffset } = store;
    // `leaderId` is null for a member that has failed.
    const { leaderId } = this.#drivers.get(id)!.status;
    return { leaderId, minPhyOffset, confirmOffset, A: queue('TopicA'), quiet: queue('Quiet') };
  }

  async becomeEqual(ids: readonly string[]): Promise<void> {
    const seen = () => ids.map((id) => JSON.stringify(this.seenOf(id)));
    await until(
      () => new Set(seen()).size === 1,
      () => seen().join('\n'),
      20_000,
    );
  }
}

async function group(t: TestContext): Promise<Group> {
  const members = new Group();
  // Registered first, so that the members stop before their directories are removed.
  t.after(async () => {
    for (const id of members.stores.keys()) await members.stop(id);
  });
  members.root = temporaryFolder(t);
  for (const id of peerIds) await members.start(id);
  return members;
}

/** Deletes all but the last two segments, as retention would. */
async function shorten(store: MessageStore): Promise<void> {
  await until(
    () => store.oldFiles.firstSegment() !== null,
    () => 'nothing is on the disk',
    20_000,
  );
  const end = store.maxPhyOffset - store.segmentSize;
  while ((store.oldFiles.firstSegment()?.endOffset ?? Infinity) <= end) store.oldFiles.deleteFirstSegment();
  const queues = store.oldFiles.deleteStaleQueueFiles();
  while (queues.next().done !== true);
}

async function fill(store: MessageStore, count: number): Promise<void> {
  let end = 0;
  for (let i = 0; i < count; i++)
    end = assertAppended(store.append(testMessage({ body: Buffer.alloc(4000, i) }))).endOffset;
  await until(
    () => store.confirmOffset >= end,
    () => `${store.confirmOffset} of ${end} are committed`,
    20_000,
  );
}

for (const how of testVariants(['out of reach', 'stopped'])) {
  test(`a DLedger member that is ${how} while retention deletes entries it lacks restarts from the leader's log`, async (t) => {
    const members = await group(t);
    const leaderId = await members.leader();
    const leader = members.stores.get(leaderId)!;
    assertAppended(leader.append(testMessage({ topic: 'Quiet' })));
    await fill(leader, 10);
    await members.becomeEqual(peerIds);
    const lostId = peerIds.find((id) => id !== leaderId)!;
    if (how === 'stopped') await members.stop(lostId);
    else members.away.add(lostId);
    await fill(leader, 60);
    // Shorten both logs, because the returning member may trigger an election that the other one wins.
    const others = peerIds.filter((id) => id !== lostId);
    await members.becomeEqual(others);
    for (const id of others) await shorten(members.stores.get(id)!);
    assert.ok(leader.minPhyOffset > 5 * leader.segmentSize);
    if (how === 'stopped') await members.start(lostId);
    else members.away.clear();
    await members.becomeEqual(peerIds);
    const { A, quiet } = members.seenOf(lostId);
    assert.deepEqual([A[1], quiet], [70, [1, 1]]);
    // The new state must survive a restart.
    const before = members.seenOf(lostId);
    await members.stop(lostId);
    assert.ok(readdirSync(join(members.folderOf(lostId), 'data')).length < 4);
    await members.start(lostId);
    assert.deepEqual({ ...members.seenOf(lostId), leaderId: before.leaderId }, before);
    const { status, records } = members.stores.get(lostId)!.getMessages('TopicA', 0, A[0]!, 100, null);
    assert.deepEqual([status, records.length], ['FOUND', 70 - A[0]!]);
  });
}
