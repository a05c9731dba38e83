// Compares this broker's metrics with those that a 5.3.3 broker exported after the same requests.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { samplesOf } from '../../metrics/samples.fixture.ts';
import { ManualClock } from '../../base/manual-clock.fixture.ts';
import { silentLog } from '../../base/log.ts';
import { RequestCode } from '../../remoting/codes.ts';
import { startTestBroker, until } from '../test-broker.fixture.ts';
import { runMetricsWorkload } from './workload.fixture.ts';

const recorded = readFileSync(new URL('../../../golden/broker/metrics-5.3.3.txt', import.meta.url), 'utf8');
const exported = {
  metricsExporterType: 'PROM',
  metricsPromExporterHost: '127.0.0.1',
  metricsPromExporterPort: 0,
} as const;

const pageOf = async (address: string | undefined) => (await fetch(`http://${address}/metrics`)).text();

/** This broker has no POP buffer to scan. */
const missing = /^rocketmq_pop_buffer_scan_time/;
/** Samples whose values depend on timing, the disk, or the number of polls. */
const differing =
  /(latency|time)_(milli)?seconds(_sum)? |_storage_|get_max_offset|timer_(message_snapshot|dequeue_lag)|pop_revive_lag/;

test('exported samples, labels and counts match those of an Apache broker', async () => {
  await using lab = await startTestBroker('new', { ...exported, metricsLabel: 'zone:a,rack:7,useless' });
  const ours = samplesOf(await runMetricsWorkload(lab.address, () => pageOf(lab.metricsAddress)));
  const theirs = samplesOf(recorded);
  for (const sample of theirs.keys()) if (missing.test(sample)) theirs.delete(sample);
  assert.ok(theirs.size > 100, `${theirs.size} samples were recorded`);
  assert.deepEqual([...ours.keys()].sort(), [...theirs.keys()].sort());
  for (const [sample, value] of theirs) if (!differing.test(sample)) assert.equal(ours.get(sample), value, sample);
});

test('a metrics port in use fails the start with PORT_IN_USE', async () => {
  await using lab = await startTestBroker('new', exported);
  const metricsPromExporterPort = Number(lab.metricsAddress!.split(':')[1]);
  await assert.rejects(startTestBroker('new', { ...exported, metricsPromExporterPort }), {
    code: 'PORT_IN_USE',
    message: new RegExp(`127.0.0.1:${metricsPromExporterPort} is in use: .*metricsPromExporterPort`),
  });
});

test('series beyond metricsOtelCardinalityLimit are merged into one overflow series', async () => {
  await using lab = await startTestBroker('new', { ...exported, metricsOtelCardinalityLimit: 3 });
  for (const topic of ['A', 'B', 'C', 'D']) await lab.send(topic);
  const samples = samplesOf(await pageOf(lab.metricsAddress), ['cluster', 'node_id', 'node_type', 'otel_scope_name']);
  const counts = [...samples].filter(([sample]) => sample.startsWith('rocketmq_messages_in_total'));
  const normal = 'is_system=false message_type=normal';
  assert.deepEqual(
    counts.map(([sample, value]) => [sample.split(' ').slice(1).join(' '), value]),
    [
      [`${normal} topic=A`, '1'],
      [`${normal} topic=B`, '1'],
      ['otel_metric_overflow=true', '2'],
    ],
  );
});

test('no metrics endpoint is opened by default, or in release 4.9 with any settings', async () => {
  await using plain = await startTestBroker('new');
  await using old = await startTestBroker('old', exported);
  assert.deepEqual([plain.metricsAddress, old.metricsAddress], [undefined, undefined]);
});

test('metrics count revived POP messages, timer messages by due time, and unknown request codes', async () => {
  const clock = new ManualClock(Date.now());
  await using lab = await startTestBroker('new', exported, undefined, silentLog, clock);
  await lab.send('T');
  await lab.send('T', 'TIMER_DELAY_SEC\u0001200\u0002');
  const terms = {
    consumerGroup: 'G',
    topic: 'T',
    queueId: '-1',
    maxMsgNums: '8',
    invisibleTime: '10000',
    initMode: '0',
  };
  const pop = () => lab.ask(RequestCode.POP_MESSAGE, { ...terms, pollTime: '0', bornTime: '0' });
  assert.equal((await pop()).code, 0);
  const again = async () => {
    clock.advance(1000);
    return (await pop()).code === 0;
  };
  await until(again, () => 'the message does not come back', 20_000);
  await lab.ask(4711);
  const commonLabels = ['cluster', 'node_id', 'node_type', 'otel_scope_name', 'storage_medium', 'storage_type'];
  const samples = samplesOf(await pageOf(lab.metricsAddress), commonLabels);
  const ofGroup = 'consumer_group=G';
  const latency = 'rocketmq_rpc_latency_milliseconds_count is_long_polling=false protocol_type=remoting';
  const expected = {
    [`rocketmq_pop_revive_retry_messages_total ${ofGroup} put_status=PUT_OK topic=T`]: '1',
    [`rocketmq_messages_out_total ${ofGroup} is_retry=false is_system=false topic=T`]: '1',
    [`rocketmq_messages_out_total ${ofGroup} is_retry=true is_system=false topic=T`]: '1',
    'rocketmq_timer_message_snapshot timer_bound_s=300': '1',
    [`${latency} request_code=4711 response_code=request_code_not_supported result=success`]: '1',
  };
  for (const [sample, value] of Object.entries(expected)) assert.equal(samples.get(sample), value, sample);
});
