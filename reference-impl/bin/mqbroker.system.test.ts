import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { directAddressBook } from '../base/address.ts';
import { silentLog } from '../base/log.ts';
import { pullFields, sendFields } from '../broker/test-broker.fixture.ts';
import { parseOffsetMsgId } from '../message/ids.ts';
import { decodeRecord } from '../message/record.ts';
import { createRemotingClient } from '../remoting/client.ts';
import { RequestCode, ResponseCode } from '../remoting/codes.ts';
import type { RemotingClient, RemotingCommand } from '../remoting/types.ts';
import { testVariants } from '../base/full-run.fixture.ts';
import { BrokerProcess, writeBrokerConfigFile } from './broker-process.fixture.ts';

const killAfterAnswers = 400;
const sends = 5000;

/** Sends messages and calls `kill` midway. Returns the acknowledged bodies, keyed by offset msgId. */
async function sendUntilKilled(
  client: RemotingClient,
  address: string,
  kill: () => void,
): Promise<Map<string, string>> {
  const acknowledged = new Map<string, string>();
  const connection = await client.connect(address, 3000);
  const finished: Promise<void>[] = [];
  for (let i = 0; i < sends; i++) {
    const body = `message ${i} ${'x'.repeat(i % 500)}`;
    const request = {
      code: RequestCode.SEND_MESSAGE_V2,
      extFields: sendFields('T', 'WAIT\u0001true\u0002', { queueId: i % 4 }),
      body: Buffer.from(body),
    };
    const answered = connection.request(request, 10_000).then(
      (answer) => {
        assert.equal(answer.code, ResponseCode.SUCCESS, answer.remark ?? '');
        acknowledged.set(answer.extFields!.msgId!, body);
        if (acknowledged.size === killAfterAnswers) kill();
      },
      // A send without a response was not acknowledged, so its message may be lost.
      () => {},
    );
    finished.push(answered);
    // Yield, so that the broker writes many small batches instead of one.
    if (i % 20 === 0) await new Promise((resolve) => setImmediate(resolve));
  }
  await Promise.all(finished);
  return acknowledged;
}

for (const [release, flushDiskType] of testVariants([
  ['new', 'ASYNC_FLUSH'],
  ['new', 'SYNC_FLUSH'],
  ['old', 'ASYNC_FLUSH'],
] as const)) {
  test(`${release}, ${flushDiskType}: acknowledged messages survive SIGKILL`, async () => {
    const folder = mkdtempSync(join(tmpdir(), 'mqbroker-'));
    const client = createRemotingClient({ release, log: silentLog, addressBook: directAddressBook });
    try {
      const file = await writeBrokerConfigFile(folder, { flushDiskType });
      let acknowledged: Map<string, string>;
      {
        await using first = new BrokerProcess(release, file);
        const { remoting } = await first.ready();
        acknowledged = await sendUntilKilled(client, remoting!, () => first.child.kill('SIGKILL'));
      }
      assert.ok(
        acknowledged.size >= killAfterAnswers && acknowledged.size < sends,
        `${acknowledged.size} were answered`,
      );
      await using second = new BrokerProcess(release, file);
      const { remoting } = await second.ready();
      for (const [msgId, body] of acknowledged) {
        const offset = String(parseOffsetMsgId(msgId)!.physicalOffset);
        const view = { code: RequestCode.VIEW_MESSAGE_BY_ID, extFields: { offset } };
        const found = await client.invoke(remoting!, view, 5000);
        assert.equal(found.code, ResponseCode.SUCCESS, `${msgId}: ${found.remark}`);
        assert.equal(Buffer.from(decodeRecord(found.body!).body).toString(), body);
      }
      assert.ok((await queued(client, remoting!)) >= acknowledged.size, 'all of them are in the queues');
    } finally {
      await client.close();
      rmSync(folder, { recursive: true, force: true });
    }
  });
}

async function queued(client: RemotingClient, address: string): Promise<number> {
  let count = 0;
  for (let queueId = 0; queueId < 4; queueId++) {
    const pull = { code: RequestCode.PULL_MESSAGE, extFields: pullFields('T', queueId, 0) };
    count += Number((await client.invoke(address, pull, 5000)).extFields!.maxOffset);
  }
  return count;
}

async function sendUntilRefused(client: RemotingClient, address: string): Promise<RemotingCommand[]> {
  const answers: RemotingCommand[] = [];
  do {
    const request = {
      code: RequestCode.SEND_MESSAGE_V2,
      extFields: sendFields('T', '', {}),
      body: Buffer.alloc(60_000),
    };
    answers.push(await client.invoke(address, request, 5000));
  } while (answers.at(-1)!.code === ResponseCode.SUCCESS && answers.length < sends);
  return answers;
}

for (const flushDiskType of testVariants(['ASYNC_FLUSH', 'SYNC_FLUSH'] as const)) {
  test(`${flushDiskType}: a broker whose store is deleted logs one error, rejects sends and exits cleanly`, async () => {
    const folder = mkdtempSync(join(tmpdir(), 'mqbroker-'));
    const client = createRemotingClient({ release: 'new', log: silentLog, addressBook: directAddressBook });
    try {
      await using broker = new BrokerProcess('new', await writeBrokerConfigFile(folder, { flushDiskType }));
      const { remoting } = await broker.ready();
      const send = { code: RequestCode.SEND_MESSAGE_V2, extFields: sendFields('T', '', {}), body: Buffer.from('body') };
      assert.equal((await client.invoke(remoting!, send, 5000)).code, ResponseCode.SUCCESS);
      rmSync(join(folder, 'store'), { recursive: true });
      const refusal = (await sendUntilRefused(client, remoting!)).at(-1)!;
      assert.equal(refusal.code, ResponseCode.SERVICE_NOT_AVAILABLE);
      assert.match(refusal.remark!, /^service not available now/);
      const again = await client.invoke(remoting!, send, 5000);
      assert.equal(again.code, ResponseCode.SERVICE_NOT_AVAILABLE);
      broker.child.kill('SIGTERM');
      assert.equal(await broker.exited, 0);
      const errors = broker.logged
        .trimEnd()
        .split('\n')
        .map((line) => JSON.parse(line) as Record<string, unknown>);
      assert.equal(errors.length, 1, broker.logged);
      assert.equal(errors[0]!.msg, 'the disk failed: nothing more is stored');
    } finally {
      await client.close();
      rmSync(folder, { recursive: true, force: true });
    }
  });
}

test("mqbroker prints Apache RocketMQ's boot message, and exits with 0 on SIGTERM", async () => {
  const folder = mkdtempSync(join(tmpdir(), 'mqbroker-'));
  try {
    await using broker = new BrokerProcess('new', await writeBrokerConfigFile(folder, { namesrvAddr: '127.0.0.1:1' }));
    const { remoting } = await broker.ready();
    const boot = `The broker[broker-a, ${remoting}] boot success. serializeType=JSON and name server is 127.0.0.1:1`;
    assert.equal(broker.lines[0], boot);
    broker.child.kill('SIGTERM');
    assert.equal(await broker.exited, 0);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
});
