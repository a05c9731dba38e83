import assert from 'node:assert/strict';
import { test } from 'node:test';
import { recordedCosts } from '../../model/comparison/records.ts';
import { comparisonPage, costsTable } from './comparison-page.ts';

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

test('a configuration has its losses by event and kind of message, and the findings of a language model', () => {
  const [section] = /## three-min-2\n[^]*?\n## /.exec(comparisonPage())!;
  assert.match(section, /\| Ordinary lost \| Timers lost \| Transactions lost \| Retries lost \| POP messages lost \|/);
  assert.match(section, /^\| master-cut-off \| 30 \| \d+ in \d+ \|/m);
  assert.match(section, /A language model's test lost 61 messages in a planned switch/);
});
