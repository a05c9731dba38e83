import type { FailureCase } from './cases.ts';

export function topologyFile(group: string): string {
  return `topology-${group}.yaml`;
}

export function featureOf(cases: readonly FailureCase[]): string {
  const scenarios = cases.map(({ title, group, given, when }) =>
    [
      `  Scenario: ${title}`,
      `Given the topology "${topologyFile(group)}"`,
      ...given.map((step) => `And ${step}`),
      'And producers that measure outages',
      `When ${when}`,
      'Then the outage is measured',
      'And everything can be mended',
      'And lost messages are counted, and the settings allow their loss',
    ].join('\n    '),
  );
  return `Feature: Failures of your cluster\n\n${scenarios.join('\n\n')}\n`;
}
