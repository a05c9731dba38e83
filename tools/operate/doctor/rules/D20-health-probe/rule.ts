import { gte } from 'semver';
import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import type { Deployment } from '../../../../model/deployment/deployment.ts';
import { parseEndpoint, normalizedHost } from '../../../../model/deployment/host.ts';
import { haPort } from '../../../../model/deployment/ports.ts';
import { diagnosticAt, type Rule } from '../../rule.ts';

/** Finds a probe of the broker's HA port, given as `10912` or as `host:10912`. */
function probed(
  broker: ConfFile,
  { probes, hostOf }: { probes: readonly string[]; hostOf: string | null },
): string | undefined {
  const hosts = [hostOf, ...['brokerIP1', 'brokerIP2'].map((key) => normalizedHost(broker.given(key)?.value ?? ''))];
  return probes.find((probe) => {
    const address = parseEndpoint(probe);
    if (address === null) return Number(probe.replace(/^:/, '')) === haPort(broker);
    return address.port === haPort(broker) && hosts.includes(normalizedHost(address.host));
  });
}

export const rule: Rule = {
  title: 'Only slaves connect to the HA port',
  cases: {
    ha: {
      severity: 'error',
      finds: 'a health probe (of a pod, or --probe) on the HA port of a broker up to 5.3.1',
      consequence: 'Each probe leaks memory in the broker, which runs out of memory after days or weeks.',
      remedy: 'Probe listenPort instead.',
      leadsTo: ['D19/reg-12'],
      requirement: 'CTL-REG-12',
      proof: { scenario: 'ha-connections-without-handshake' },
    },
  },
  check: (deployment: Deployment) =>
    deployment.brokers.flatMap((broker) => {
      // Members of a DLedger group have no HA port.
      if (gte(broker.version, '5.3.2') || broker.flag('enableDLegerCommitLog')) return [];
      const haProbe = broker.facts.workload?.pods?.probes.find(({ port }) => port === haPort(broker));
      if (haProbe !== undefined) {
        const text = `a pod probe connects to ${haProbe.port}, the HA port of a ${broker.version} broker`;
        return [{ case: 'ha', file: { path: haProbe.path }, line: haProbe.line, text }];
      }
      const probe = probed(broker, { probes: deployment.probes, hostOf: deployment.hostOf(broker) });
      if (probe === undefined) return [];
      const key = broker.given('haListenPort') === undefined ? 'listenPort' : 'haListenPort';
      return [
        diagnosticAt(
          'ha',
          broker,
          key,
          `a probe connects to ${probe}, the HA port (${haPort(broker)}) of a ${broker.version} broker`,
        ),
      ];
    }),
};
