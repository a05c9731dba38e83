import { inControllerMode } from '../../../../model/deployment/deployment.ts';
import { diagnosticAtPlace } from '../../analysis/docker.ts';
import type { Rule } from '../../rule.ts';
import { areReplicasNamedByHost } from '../../analysis/host-named.ts';

const proof = 'no scenario runs containers';

export const rule: Rule = {
  title: 'Each broker and each NameServer is a separate service',
  cases: {
    broker: {
      severity: 'error',
      finds: 'a service with several containers that are all the same broker',
      consequence:
        'All containers register under the same brokerName and brokerId, and the NameServers keep only the latest address. Each container therefore stores some of the messages, and consumers can read from only one container at a time.',
      remedy: 'Define a service for each broker, with its own configuration, volume and ports.',
      requirement: 'CTL-PAR-01',
      reason: 'NameServers keep one address for each combination of brokerName and brokerId.',
      proof,
    },
    namesrv: {
      severity: 'error',
      finds: 'several NameServers behind one service name',
      consequence:
        'NameServers do not share data. A broker registers only with the one that the name resolves to, and clients of the others get "No route info of this topic".',
      remedy: 'Define a service for each NameServer, and list all of them in namesrvAddr.',
      requirement: 'CTL-DEP-09',
      reason: 'A broker must register with each NameServer separately.',
      proof,
    },
  },
  check: ({ files }) =>
    files.flatMap((file) => {
      const { workload = null } = file.facts;
      if (workload?.docker === undefined || workload.replicas < 2) return [];
      const text = `service "${workload.name}" has ${workload.replicas} replicas`;
      if (file.role === 'namesrv') return [diagnosticAtPlace('namesrv', workload, text)];
      return file.role === 'broker' && !inControllerMode(file) && !areReplicasNamedByHost(file)
        ? [diagnosticAtPlace('broker', workload, text)]
        : [];
    }),
};
