// Compares the exporter with the output of a 5.3.3 controller after the same requests. Samples and labels must match,
// and so must the values that do not depend on time.
import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { freePort } from '../../base/free-port.fixture.ts';
import { directAddressBook } from '../../base/address.ts';
import { silentLog } from '../../base/log.ts';
import type { RunningServer } from '../../base/running.ts';
import { type ControllerConfig, controllerConfig } from '../../config/controller.ts';
import { samplesOf } from '../../metrics/samples.fixture.ts';
import { startController } from '../start.ts';
import { runControllerMetricsWorkload } from './workload.fixture.ts';

const recorded = readFileSync(new URL('../../../golden/controller/metrics-5.3.3.txt', import.meta.url), 'utf8');

async function start(t: TestContext, more: Partial<ControllerConfig>): Promise<RunningServer> {
  const folder = mkdtempSync(join(tmpdir(), 'metrics-'));
  let running: RunningServer | null = null;
  t.after(async () => {
    await running?.stop();
    rmSync(folder, { recursive: true });
  });
  const config = controllerConfig({
    bindAddress: '127.0.0.1',
    controllerDLegerGroup: 'grp',
    controllerDLegerPeers: `n0-127.0.0.1:${await freePort()}`,
    controllerDLegerSelfId: 'n0',
    controllerStorePath: folder,
    configStorePath: join(folder, 'controller.properties'),
    mappedFileSize: 65536,
    metricsPromExporterHost: '127.0.0.1',
    ...more,
  });
  running = await startController({ config, log: silentLog, addressBook: directAddressBook });
  return running;
}

test('samples, labels and counts match those of a 5.3.3 controller', async (t) => {
  const { addresses } = await start(t, {
    metricsExporterType: 'PROM',
    metricsPromExporterPort: 0,
    metricsLabel: 'zone:a,rack:7,useless',
  });
  const scrape = async () => (await fetch(`http://${addresses.metrics}/metrics`)).text();
  const ours = samplesOf(await runControllerMetricsWorkload(addresses.controller!, scrape), ['address']);
  const theirs = samplesOf(recorded, ['address']);
  assert.ok(theirs.size > 30, `${theirs.size} samples were recorded`);
  assert.deepEqual([...ours.keys()].sort(), [...theirs.keys()].sort());
  // Apache's controller counts a new leader's empty entry as an append, and numbers roles relative to FOLLOWER.
  const differing = /_sum |dledger_disk_usage_bytes |dledger_op_|^role /;
  for (const [sample, value] of theirs) if (!differing.test(sample)) assert.equal(ours.get(sample), value, sample);
  assert.equal([...ours].find(([sample]) => sample.startsWith('role '))![1], '3');
});

test('metrics listen on bindAddress unless they have a host of their own', async (t) => {
  const settings = { metricsExporterType: 'PROM', metricsPromExporterPort: 0, metricsPromExporterHost: '' } as const;
  const { addresses } = await start(t, settings);
  assert.match(addresses.metrics!, /^127\.0\.0\.1:/);
});

test('histogram buckets match those of a 5.3.3 controller', async (t) => {
  const { addresses } = await start(t, { metricsExporterType: 'PROM', metricsPromExporterPort: 0 });
  const scrape = async () => (await fetch(`http://${addresses.metrics}/`)).text();
  const bounds = (text: string) =>
    [...text.matchAll(/request_latency_microseconds_bucket\{.*?le="([^"]+)"/g)].map(([, bound]) =>
      bound === '+Inf' ? Infinity : Number(bound),
    );
  const ours = new Set(bounds(await runControllerMetricsWorkload(addresses.controller!, scrape)));
  assert.deepEqual(ours, new Set(bounds(recorded)));
});

test('label names are sanitized for Prometheus', async (t) => {
  const metricsLabel = 'host.name:a,availability-zone:b';
  const { addresses } = await start(t, { metricsExporterType: 'PROM', metricsPromExporterPort: 0, metricsLabel });
  const text = await (await fetch(`http://${addresses.metrics}/metrics`)).text();
  assert.match(text, /^role\{.*host_name="a",availability_zone="b".*\} 3$/m);
});

test('no exporter listens by default, and exporter types other than PROM are rejected', async (t) => {
  const { addresses } = await start(t, {});
  assert.equal(addresses.metrics, undefined);
  await assert.rejects(start(t, { metricsExporterType: 'LOG' }), { code: 'NOT_BUILT' });
});

test('a metrics port that is in use fails with PORT_IN_USE and the address', async (t) => {
  const { addresses } = await start(t, { metricsExporterType: 'PROM', metricsPromExporterPort: 0 });
  const port = Number(addresses.metrics!.split(':')[1]);
  await assert.rejects(start(t, { metricsExporterType: 'PROM', metricsPromExporterPort: port }), {
    code: 'PORT_IN_USE',
    message: new RegExp(`127.0.0.1:${port}`),
  });
});
