import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fc } from '../../../../reference-impl/base/fast-check.fixture.ts';
import { correctRun } from './correct-run.fixture.ts';
import { LedgerTally } from './tally.ts';

test('a tally matches a scan of all rows, whether acknowledgements or deliveries arrive first', async () => {
  const runs = fc.record({ seed: fc.integer(), read: fc.nat(100), deliveredFirst: fc.boolean() });
  await fc.assert(
    fc.property(runs, ({ seed, read, deliveredFirst }) => {
      const { attempts, log } = correctRun(seed, 60);
      const deliveries = log.slice(0, read);
      const tally = new LedgerTally();
      if (deliveredFirst) for (const row of deliveries) tally.delivered(row);
      for (const row of attempts) tally.attempted(row);
      if (!deliveredFirst) for (const row of deliveries) tally.delivered(row);

      const acknowledged = attempts.filter(({ outcome }) => outcome === 'SEND_OK');
      const delivered = new Set(deliveries.map(({ key }) => key));
      const undelivered = acknowledged.filter(({ key }) => !delivered.has(key)).map(({ key }) => key);
      assert.equal(tally.count('SEND_OK'), acknowledged.length);
      assert.equal(tally.count('SEND_OK', 'broker-a'), acknowledged.length);
      assert.equal(tally.count('SEND_OK', 'broker-b'), 0);
      assert.equal(tally.count('unknown'), attempts.filter(({ outcome }) => outcome === 'unknown').length);
      assert.deepEqual([...tally.undelivered], undelivered);
      assert.equal(tally.firstAcknowledgedMs, Math.min(...acknowledged.map(({ answeredMs }) => answeredMs)));
    }),
  );
});
