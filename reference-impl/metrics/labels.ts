import type { Labels } from './families.ts';

interface LabelConfig {
  readonly metricsLabel: string;
  readonly metricsInDelta: boolean;
}

/**
 * Returns the labels that the configuration adds to every series. `metricsLabel` has the form `name:value,name:value`;
 * malformed items are skipped, as in Apache RocketMQ. Names are sanitized, because one invalid name makes Prometheus
 * reject the whole scrape.
 */
export function configuredLabels({ metricsLabel, metricsInDelta }: LabelConfig): Labels {
  const pairs = metricsLabel
    .split(',')
    .map((text) => text.split(':'))
    .filter(({ length }) => length === 2)
    .map(([name = '', value = '']) => [name.replace(/^\d|\W/g, '_'), value] as const);
  return { ...Object.fromEntries(pairs), ...(metricsInDelta ? { aggregation: 'delta' } : {}) };
}
