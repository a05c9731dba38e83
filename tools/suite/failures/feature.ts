import type { FailureCase } from './cases.ts';

export function topologyFile(group: string): string {
  return `topology-${group}.yaml`;
}

export function featureOf(cases: readonly FailureCase[]): string {
  const scenarios = cases.map(({ title, kind, hasMaster, group, given, when }) => {
    // Clients still reach a disconnected master, and lose what it acknowledges until they refresh their routes.
    const withOldRoute = (step: string) => (kind === 'disconnected' && hasMaster ? [step] : []);
    return [
      `  Scenario: ${title}`,
      `Given the topology "${topologyFile(group)}"`,
      ...given.map((step) => `And ${step}`),
      'And producers that measure outages',
      ...withOldRoute('And a producer that knows only the master'),
      `When ${when}`,
      'Then the outage is measured',
      ...withOldRoute('And that producer stops when a stock client must have found the new master'),
      'And the cluster recovers once all faults are cleared',
      'And lost messages are counted, and the settings allow their loss',
    ].join('\n    ');
  });
  return `Feature: Failures of your cluster\n\n${scenarios.join('\n\n')}\n`;
}
