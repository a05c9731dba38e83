import { workloadParts } from '../../lab/traffic/workload/kinds.ts';
import type { FailureCase } from './cases.ts';
import { stockClientsForFailure, type GroupTraffic } from './traffic.ts';

export function topologyFile(group: string): string {
  return `topology-${group}.yaml`;
}

/**
 * Returns the text of a feature file with one scenario for each failure case.
 * @param traffic the traffic to run, by group name
 */
export function failureCasesFeature(
  cases: readonly FailureCase[],
  traffic: Readonly<Record<string, GroupTraffic>> = {},
): string {
  const scenarios = cases.map((failure) => {
    const { title, kind, hasMaster, group, roles, given, repeated = [], when } = failure;
    const clients = stockClientsForFailure(failure, traffic[group]);
    const without = workloadParts.filter((part) => traffic[group]?.workload.includes(part) === false);
    const exceptions = without.length === 0 ? '' : ` without ${without.join(', ')}`;
    const withClients = (step: string) => (clients.length > 0 ? [step] : []);
    // Clients still reach a disconnected master, and lose what it acknowledges until they refresh their routes.
    const withOldRoute = (step: string) => (kind === 'disconnected' && hasMaster && roles !== 'fixed' ? [step] : []);
    const settings = Object.entries(traffic[group]?.settings ?? {}).map(([key, value]) => `  | ${key} | ${value} |`);
    return [
      `  Scenario: ${title}`,
      ...(settings.length === 0 ? [] : ['Given brokers with the settings', ...settings]),
      `Given the topology "${topologyFile(group)}"`,
      ...given.map((step) => `And ${step}`),
      'And producers that measure outages',
      ...withClients(`And stock clients of the kinds "${clients.join(', ')}"`),
      ...(without.length === workloadParts.length ? [] : [`And the production workload runs${exceptions}`]),
      ...withOldRoute('And a producer that knows only the master'),
      ...repeated.map((step) => `And ${step}`),
      `When ${when}`,
      // The producer stops first, because it would lose messages for as long as the measurement takes.
      ...withOldRoute('Then that producer stops when a stock client must have found the new master'),
      'Then the outage is measured',
      ...withClients('And the outage of each stock client is measured'),
      'And the cluster recovers once all faults are cleared',
      ...withClients('And the messages of each stock client are counted'),
      'And lost messages are counted, and the settings allow their loss',
    ].join('\n    ');
  });
  return `Feature: Failures of your cluster\n\n${scenarios.join('\n\n')}\n`;
}
