import assert from 'node:assert/strict';
import { test } from 'node:test';
import { explainFiles, logOf } from './text.fixture.ts';

for (const key of ['enableControllerMode', 'enableDLegerCommitLog'])
  test(`with ${key}, the configured role does not make a broker the fixed master`, async () => {
    const masterWith = async (value: boolean) => {
      const log = logOf(
        `10:00:00 INFO ${key}=${value}`,
        '10:00:00 INFO brokerRole=ASYNC_MASTER',
        '10:00:05 INFO The broker[broker-a, mq-1:10911] boot success. serializeType=JSON and name server is ns:9876',
      );
      return (await explainFiles({ 'broker.log': log })).groups[0]!.fixed?.address;
    };
    assert.deepEqual([await masterWith(false), await masterWith(true)], ['mq-1:10911', undefined]);
  });
