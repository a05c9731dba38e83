import type { Histogram } from './histogram.ts';

export type Labels = Readonly<Record<string, string>>;

export interface Series<T> {
  readonly labels: Labels;
  readonly value: T;
}

/** A metric family: one metric name with all its time series. */
export type MetricFamily = {
  readonly name: string;
  readonly help: string;
} & (
  | { readonly type: 'counter' | 'gauge'; readonly series: readonly Series<number>[] }
  | { readonly type: 'histogram'; readonly series: readonly Series<Histogram>[] }
);

/** The content type of the Prometheus text exposition format. */
export const prometheusContentType = 'text/plain; version=0.0.4; charset=utf-8';

/**
 * Renders metrics in the Prometheus text format, omitting families without series.
 * @param common labels to add to every series
 */
export function prometheusText(families: readonly MetricFamily[], common: Labels): string {
  const lines: string[] = [];
  const prefix = labelText(common);
  for (const { name, help, type, series } of families) {
    if (series.length === 0) continue;
    lines.push(`# HELP ${name} ${help}`, `# TYPE ${name} ${type}`);
    for (const { labels, value } of series) {
      const allLabels = [prefix, labelText(labels)].filter((text) => text !== '').join(',');
      if (typeof value === 'number') lines.push(`${name}{${allLabels}} ${value}`);
      else pushHistogram(lines, name, allLabels, value);
    }
  }
  return `${lines.join('\n')}\n`;
}

function pushHistogram(lines: string[], name: string, labels: string, { bounds, counts, sum, count }: Histogram): void {
  const comma = labels === '' ? '' : ',';
  let below = 0;
  for (const [i, bound] of bounds.entries()) {
    below += counts[i]!;
    lines.push(`${name}_bucket{${labels}${comma}le="${bound}"} ${below}`);
  }
  lines.push(`${name}_bucket{${labels}${comma}le="+Inf"} ${count}`);
  lines.push(`${name}_sum{${labels}} ${sum}`, `${name}_count{${labels}} ${count}`);
}

const escapes: Readonly<Record<string, string>> = { '\\': '\\\\', '"': '\\"', '\n': '\\n' };

function labelText(labels: Labels): string {
  return Object.entries(labels)
    .map(([name, value]) => `${name}="${value.replace(/[\\"\n]/g, (char) => escapes[char]!)}"`)
    .join(',');
}
