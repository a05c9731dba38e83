import type { Settings } from '../../../base/input/settings-file.ts';
import { until } from '../../../base/waiting/until.ts';
import type { PlannedServer } from '../../cluster/plan-servers.ts';
import { reservePort } from '../../machine/ports.ts';
import type { Trial } from '../../trial/trial.ts';

export async function prometheusExporterSettings(): Promise<Settings> {
  return {
    metricsExporterType: 'PROM',
    metricsPromExporterHost: '127.0.0.1',
    metricsPromExporterPort: await reservePort(),
  };
}

export async function assertActiveBrokerMetric(trial: Trial, controller: PlannedServer): Promise<void> {
  const { metricsPromExporterPort } = trial.cluster.configOf(controller);
  const { length } = trial.running;
  const poll = async () => {
    const text = await (await fetch(`http://127.0.0.1:${metricsPromExporterPort}/metrics`)).text();
    return Number(/^active_broker_num\{.*\} (\S+)/m.exec(text)?.[1]);
  };
  await until(
    `active_broker_num is ${length}`,
    poll,
    (count) => count === length,
    { ...trial.within('quiet'), id: 'active-broker-metric' },
    (count) => ({
      seen: `it was ${Number.isNaN(count) ? 'missing' : count}`,
      fields: { uncounted: String(length - count) },
    }),
  );
}
