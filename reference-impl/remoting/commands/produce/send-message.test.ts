import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fc } from '../../../base/fast-check.fixture.ts';
import { decodeBatch, encodeBatch } from '../../../message/batch.ts';
import { decodeSingleFrame, isFrame, readGolden } from '../../golden.ts';
import { RequestCode } from '../../codes.ts';
import { decodeSendMessage, encodeSendMessageV2 } from './send-message.ts';

for (const { name, version, hex } of readGolden('client/send.json')) {
  const bytes = Buffer.from(hex, 'hex');
  if (isFrame(bytes)) {
    test(`${name} from ${version} is decoded and re-encoded as a V2 header`, () => {
      const { code, extFields } = decodeSingleFrame(bytes);
      const header = decodeSendMessage(code, extFields);
      assert.equal(header.topic, 'TopicA');
      assert.equal(header.queueId, 2);
      assert.equal(header.bornTimestamp, 1_700_000_000_000);
      const again = encodeSendMessageV2(header, 'broker-a');
      if (code !== RequestCode.SEND_MESSAGE) assert.deepEqual({ ...again, n: extFields?.n }, { ...extFields });
      assert.deepEqual(decodeSendMessage(RequestCode.SEND_MESSAGE_V2, again), { ...header });
    });
  } else {
    test(`${name} from ${version} round-trips as a batch body`, () => {
      assert.deepEqual(encodeBatch(decodeBatch(bytes)), bytes);
    });
  }
}

test('numeric header fields accept only plain decimal integers', async () => {
  const fields = encodeSendMessageV2({ ...decodeSendMessage(310, null), topic: 'T' }, 'b');
  await fc.assert(
    fc.property(fc.maxSafeInteger(), (value) => {
      assert.equal(decodeSendMessage(310, { ...fields, g: String(value) }).bornTimestamp, value);
    }),
  );
  for (const text of ['', '-', 'x', '1e3', '0x10', ' 1', '1.5', '99999999999999999']) {
    assert.throws(() => decodeSendMessage(310, { ...fields, g: text }), /"g"/, text);
  }
});
