/**
 * Parses a metrics page into a map from name and labels to value. Ignores timestamps, buckets and the exporter's info
 * metrics.
 * @param without label names to ignore
 */
export function samplesOf(page: string, without: readonly string[] = []): Map<string, string> {
  const samples = new Map<string, string>();
  for (const line of page.split('\n')) {
    const [, name, labels, value] = /^(\w+)\{(.*)\} (\S+)/.exec(line) ?? [];
    if (name === undefined || /^(target|otel_scope)_info$|_bucket$/.test(name)) continue;
    const kept = [...labels!.matchAll(/(\w+)="([^"]*)"/g)].filter(([, label]) => !without.includes(label!));
    const sorted = kept.map(([, label, text]) => `${label}=${text}`).sort();
    samples.set(`${name} ${sorted.join(' ')}`, String(Number(value)));
  }
  return samples;
}
