import assert from 'node:assert/strict';
import { test } from 'node:test';
import { recordedCosts } from '../../model/comparison/records.ts';
import { comparedLossesTable, costsTable } from './comparison-tables.ts';

test('a cost is the median of the ratios within each round, and not a ratio of medians', () => {
  const rounds = [
    [100, 90],
    [200, 100],
    [400, 320],
  ];
  const samples = rounds.flatMap((rates) =>
    rates.map((perSecond, i) => ({
      flushDiskType: 'ASYNC_FLUSH' as const,
      allAck: i === 1,
      perSecond,
      latencyMicros: 100 + 200 * i,
      flushMicros: 250,
    })),
  );
  const row = costsTable({ ...recordedCosts()[0]!, samples })
    .split('\n')
    .at(-1)!;
  assert.deepEqual(row.match(/[\d.]+ \(.*?\)/g), ['0.80 (0.50–0.90)', '3.00 (3.00–3.00)', '0.25 (0.25–0.25)']);
});

test('a configuration has its losses by event and kind of message', () => {
  assert.match(
    comparedLossesTable(),
    /^\| `three-min-2` \| simulated \| \d+ of 210 \|.* master-cut-off \d+\/30 \| \d+ ordinary, .* POP \|$/m,
  );
});
