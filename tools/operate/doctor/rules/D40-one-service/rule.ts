import { gte } from 'semver';
import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import { type Deployment, inControllerMode } from '../../../../model/deployment/deployment.ts';
import { parseEndpoint } from '../../../../model/deployment/host.ts';
import { diagnosticAt, type Rule, type Diagnostic } from '../../rule.ts';
import { backendsOfService, podAddressList } from '../../../../model/deployment/service-names.ts';

const lists = {
  namesrv: { key: 'namesrvAddr', lookup: 'fetchNameSrvAddrByDnsLookup', several: 'NameServers' },
  controller: { key: 'controllerAddr', lookup: 'fetchControllerAddrByDnsLookup', several: 'controllers' },
} as const;

/** Reports list entries that name a Service for several servers, of which the broker would reach only one. */
function findProblems(broker: ConfFile, role: keyof typeof lists, { workloads }: Deployment): Diagnostic[] {
  const { key, lookup, several } = lists[role];
  const isLookedUp = gte(broker.version, '5.1.0') && broker.flag(lookup);
  return broker
    .text(key)
    .split(';')
    .flatMap((item) => {
      const address = parseEndpoint(item.trim());
      const found = address === null ? null : backendsOfService(address.host, role, workloads);
      if (found === null || found.pods < 2 || (isLookedUp && found.service.isHeadless)) return [];
      const { service, pods } = found;
      const podList = podAddressList(found.workloads, address!.port);
      const list =
        podList === null
          ? `Run the ${several} as a StatefulSet with a headless Service, and list each pod`
          : `Set ${key} = ${podList}`;
      const lookUp = `; or set ${lookup} = true${service.isHeadless ? '' : ', with a headless Service (clusterIP: None)'}`;
      const lookUpNote = gte(broker.version, '5.1.0') ? lookUp : '';
      const diagnostic = diagnosticAt(
        role,
        broker,
        key,
        `${key} = ${item.trim()} is one Service for ${pods} ${several}`,
      );
      const size = found.workloads[0]!.pods!.size;
      const isOperated = broker.facts.workload?.kind === 'operator' && role === 'namesrv';
      const remedy = isOperated
        ? 'Set nameServers: "" in the Broker resource. The operator then lists each pod.'
        : `${list}${lookUpNote}.`;
      return [{ ...diagnostic, remedy, places: [size, { path: service.path, line: service.line }] }];
    });
}

export const rule: Rule = {
  title: 'A broker lists every NameServer and controller, not one Service in front of them',
  cases: {
    namesrv: {
      severity: 'error',
      finds: 'namesrvAddr with one Service for several NameServers',
      consequence:
        'NameServers do not share data. The broker registers only with the one that it reaches, and clients of the others get "No route info of this topic".',
      remedy: 'List each NameServer.',
      reason: 'The broker opens one connection for each entry of the list, and a Service routes it to one pod.',
      proof: 'Services exist only in Kubernetes',
    },
    controller: {
      severity: 'error',
      finds: 'controllerAddr with one Service for several controllers',
      consequence:
        'The broker sends its heartbeats only to the controller that it reaches. The others consider it dead when they become leader, and elect another master.',
      remedy: 'List each controller.',
      reason: 'The broker opens one connection for each entry of the list, and a Service routes it to one pod.',
      proof: 'Services exist only in Kubernetes',
      leadsTo: ['D5/no-switch', 'D4/stranger', 'D4/not-covered'],
    },
  },
  check: (deployment) =>
    deployment.brokers.flatMap((broker) => [
      ...findProblems(broker, 'namesrv', deployment),
      ...(inControllerMode(broker) ? findProblems(broker, 'controller', deployment) : []),
    ]),
};
