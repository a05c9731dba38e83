import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readGolden } from '../remoting/golden.ts';
import { consumerHeartbeat, producerHeartbeat } from './heartbeat.ts';

for (const [version, release] of [
  ['4.9.7', 'old'],
  ['5.3.3', 'new'],
] as const) {
  test(`a heartbeat is serialized exactly as by the client of ${version}`, () => {
    const golden = readGolden('client/heartbeat.json').find((entry) => entry.version === version);
    const stock = Buffer.from(golden!.hex, 'hex').toString();
    const { clientID: clientId } = JSON.parse(stock);
    const beat = { clientId, consumerGroup: 'CG_A', topic: 'TopicA', subVersion: 1700000000000 };
    const request = consumerHeartbeat(beat, release);
    // Adjust for the recorded client's different consume type, subscription and producer group.
    const expected = stock
      .replace('CONSUME_PASSIVELY', 'CONSUME_ACTIVELY')
      .replace('"codeSet":[2598919,2598920]', '"codeSet":[]')
      .replace('"subString":"TagA || TagB"', '"subString":"*"')
      .replace('"tagsSet":["TagA","TagB"]', '"tagsSet":[]')
      .replace('"producerDataSet":[{"groupName":"PG_A"}]', '"producerDataSet":[]');
    assert.equal(Buffer.from(request.body!).toString(), expected);
    assert.equal(request.extFields === null, release === 'old');
  });
}

test("a producer's heartbeat names its group", () => {
  const { body } = producerHeartbeat('c', 'PG_A', 'new');
  const text =
    '{"clientID":"c","consumerDataSet":[],"heartbeatFingerprint":0,"producerDataSet":[{"groupName":"PG_A"}],"withoutSub":false}';
  assert.equal(Buffer.from(body!).toString(), text);
});
