import assert from 'node:assert/strict';
import { test } from 'node:test';
import { directAddressBook } from '../../base/address.ts';
import { silentLog } from '../../base/log.ts';
import { decodeProperties } from '../../message/properties.ts';
import { decodeRecords } from '../../message/record.ts';
import { createRemotingClient } from '../../remoting/client.ts';
import { RequestCode } from '../../remoting/codes.ts';
import { decodeSingleFrame, type GoldenEntry, readGolden } from '../../remoting/golden.ts';
import type { RemotingCommand, ResponseInit } from '../../remoting/types.ts';
import { type TestBroker, startTestBroker, until } from '../test-broker.fixture.ts';

// golden/reply.json: the exchanges of a requester and a replier with a 5.3.3 broker.
const golden = readGolden('reply.json').filter(({ hex }) => hex !== undefined);
const replyTopic = 'LabCluster_REPLY_TOPIC';

/** A client that responds to pushed replies with the code from `answers`, or not at all if that is undefined. */
function requester(lab: TestBroker, answers: () => number | undefined) {
  const client = createRemotingClient({ release: 'new', log: silentLog, addressBook: directAddressBook });
  const pushed: RemotingCommand[] = [];
  client.handle(RequestCode.PUSH_REPLY_MESSAGE_TO_CLIENT, (request): ResponseInit | undefined => {
    pushed.push({ ...request, body: Buffer.from(request.body ?? '') });
    const code = answers();
    return code === undefined ? undefined : { code };
  });
  const ask = (request: RemotingCommand) => client.invoke(lab.address, request, 15_000);
  return { pushed, ask, [Symbol.asyncDispose]: () => client.close() };
}

function frame({ hex }: GoldenEntry): RemotingCommand {
  return decodeSingleFrame(Buffer.from(hex, 'hex'));
}

function named(name: string): RemotingCommand {
  return frame(golden.find((entry) => entry.name === name)!);
}

for (const release of ['old', 'new'] as const) {
  test(`${release}: replies are pushed, stored and acknowledged as in 5.3.3`, async () => {
    await using lab = await startTestBroker(release, { brokerClusterName: 'LabCluster', autoCreateTopicEnable: true });
    let refuses = false;
    await using asker = requester(lab, () => (refuses ? 1 : 0));
    await asker.ask(named('heartbeat of the requester'));
    const replies = golden.filter(({ hex, name }) => {
      const { code } = decodeSingleFrame(Buffer.from(hex, 'hex'));
      return (
        (code === RequestCode.SEND_REPLY_MESSAGE || code === RequestCode.SEND_REPLY_MESSAGE_V2) &&
        !/without answer|unregistered/.test(name)
      );
    });
    assert.equal(replies.length, 6);
    for (const entry of replies) {
      refuses = entry.name.includes('refuses');
      const recorded = decodeSingleFrame(Buffer.from(entry.responseHex!, 'hex'));
      const answer = await lab.client.invoke(lab.address, frame(entry), 5000);
      assert.deepEqual([answer.code, answer.remark], [recorded.code, recorded.remark], entry.name);
      assert.deepEqual(names(answer.extFields), names(recorded.extFields), entry.name);
    }
    const recorded = named('pushed reply');
    const [first] = asker.pushed;
    assert.deepEqual([asker.pushed.length, first!.flag, first!.body!.toString()], [4, 0, 'pong']);
    assert.deepEqual(names(first!.extFields), names(recorded.extFields));
    const added = release === 'old' ? ['MSG_REGION', 'TRACE_ON'] : [];
    const expected = names(Object.fromEntries(decodeProperties(recorded.extFields!.properties!)));
    assert.deepEqual(
      names(Object.fromEntries(decodeProperties(first!.extFields!.properties!))),
      expected.filter((name) => !added.includes(name)),
    );
    const stored = decodeRecords((await lab.pull(replyTopic, 0, 0)).body!);
    assert.deepEqual(
      stored.map(({ body }) => body.toString()),
      Array.from({ length: 5 }, () => 'pong'),
    );
    const counted = { statsName: 'TOPIC_PUT_NUMS', statsKey: replyTopic };
    assert.equal((await lab.ask(RequestCode.VIEW_BROKER_STATS_DATA, counted)).code, 0);
    await asker.ask({
      ...named('heartbeat of the requester'),
      code: RequestCode.UNREGISTER_CLIENT,
      extFields: unregistered,
      body: null,
    });
    const late = await lab.client.invoke(lab.address, named('reply'), 5000);
    assert.equal(late.remark, 'push reply message fail, channel of <192.0.2.2@asker> not found.');
  });
}

const unregistered = { clientID: '192.0.2.2@asker', producerGroup: 'P_ask' };

test("an unresponsive requester does not block the replier's other requests", async () => {
  await using lab = await startTestBroker('new', { brokerClusterName: 'LabCluster', storeReplyMessageEnable: false });
  const asker = requester(lab, () => undefined);
  await asker.ask(named('heartbeat of the requester'));
  const reply = lab.client.invoke(lab.address, named('reply'), 15_000);
  await until(
    () => asker.pushed.length === 1,
    () => `${asker.pushed.length} replies pushed`,
  );
  assert.equal((await lab.send('T')).code, 0);
  await asker[Symbol.asyncDispose]();
  const { code, remark, extFields } = await reply;
  assert.deepEqual([code, remark], [1, 'push reply message to 192.0.2.2@askerfail.']);
  assert.deepEqual(names(extFields), ['MSG_REGION', 'TRACE_ON']);
  assert.equal((await lab.pull(replyTopic, 0, 0)).code, 19);
});

function names(fields: object | null): string[] {
  return Object.keys(fields ?? {}).toSorted();
}
