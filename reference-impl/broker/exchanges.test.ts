import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parseFastjson } from '../base/fastjson.ts';
import { decodeSingleFrame, type GoldenEntry, readGolden } from '../remoting/golden.ts';
import type { RemotingCommand } from '../remoting/types.ts';
import { startTestBroker } from './test-broker.fixture.ts';
import { RequestCode } from '../remoting/codes.ts';

// Replays golden/client/exchanges-*.json, recorded between Apache clients and brokers, in order on one connection. The
// recordings omit some requests, so only the code, remark, field names and JSON shape are compared.

/** Excludes requests that are unimplemented, tested elsewhere, or need messages that the recording omits. */
function isBuilt({ name, description }: GoldenEntry): boolean {
  const code = Number(name.split(' ')[0]);
  if ([39, 105, 220, 325, 326, 370, 400, 401].includes(code) || code > 1000) return false;
  return !/pop|sql n>0/.test(description);
}

/** Whether the response depends on state that the recording omits, such as heartbeats, new messages or offsets. */
function dependsOnMore({ code, extFields }: RemotingCommand, recorded: RemotingCommand): boolean {
  const pulls = code === RequestCode.PULL_MESSAGE || code === RequestCode.LITE_PULL_MESSAGE;
  return (
    (pulls && (recorded.code !== 0 || extFields?.sysFlag !== '4')) ||
    code === RequestCode.QUERY_MESSAGE ||
    code === RequestCode.CONSUMER_SEND_MSG_BACK
  );
}

for (const [version, release] of [
  ['4.9.7', 'old'],
  ['5.3.3', 'new'],
] as const) {
  test(`${release}: recorded ${version} client requests get the same responses as from Apache's broker`, async () => {
    await using lab = await startTestBroker(release, { enablePropertyFilter: true });
    await lab.send('TopicReq');
    for (let i = 0; i < 12; i++) {
      await lab.send('TopicA', `TAGS\u0001Tag${'ABC'[i % 3]}\u0002`, { queueId: i % 4 });
    }
    let compared = 0;
    for (const entry of readGolden(`client/exchanges-${version}.json`).filter(isBuilt)) {
      const request = decodeSingleFrame(Buffer.from(entry.hex, 'hex'));
      if ((request.flag & 1) !== 0 || request.code === RequestCode.NOTIFY_CONSUMER_IDS_CHANGED) continue;
      if ((request.flag & 2) !== 0) {
        await lab.client.invokeOneway(lab.address, request, 1000);
        continue;
      }
      const recorded = decodeSingleFrame(Buffer.from(entry.responseHex!, 'hex'));
      if (dependsOnMore(request, recorded)) continue;
      const answer = await lab.client.invoke(lab.address, request, 5000);
      compared++;
      assert.equal(answer.code, recorded.code, `${entry.name}, ${entry.description}: ${answer.remark}`);
      if (!/Producer: /.test(recorded.remark ?? '')) assert.equal(answer.remark, recorded.remark, entry.name);
      assert.deepEqual(names(answer.extFields), names(recorded.extFields), entry.name);
      assert.deepEqual(shape(answer), shape(recorded), entry.name);
    }
    assert.ok(compared > 15, `only ${compared} exchanges were compared`);
  });
}

function names(fields: object | null): string[] {
  return Object.keys(fields ?? {}).toSorted();
}

/** The top-level keys of a JSON body, or null for a binary or missing body. */
function shape({ body }: RemotingCommand): string[] | null {
  if (body === null || body[0] !== 0x7b) return null;
  return names(parseFastjson(body.toString('utf8')) as object);
}
