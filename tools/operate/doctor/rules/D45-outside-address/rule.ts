import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import { isIpAddress } from '../../../../model/deployment/host.ts';
import { listenPort } from '../../../../model/deployment/ports.ts';
import type { Rule, Diagnostic } from '../../rule.ts';
import type { PublishedPort } from '../../../../model/deployment/platforms/workload.ts';

/** The port on which the broker is exposed outside Kubernetes, if any. */
function offered(broker: ConfFile): PublishedPort | undefined {
  const { workload } = broker.facts;
  if (!workload?.pods || workload.onHostNetwork) return undefined;
  return workload.ports.find(({ target }) => target === listenPort(broker, 10911));
}

function findProblems(broker: ConfFile): Diagnostic[] {
  const port = offered(broker);
  const { workload } = broker.facts;
  if (port === undefined || !workload) return [];
  const listen = listenPort(broker, 10911);
  const place = { file: { path: port.path }, line: port.line };
  const outside = port.published === 0 ? 'a random port of each node' : `port ${port.published}`;
  const isMoved = port.published !== listen;
  const given = broker.given('brokerIP1');
  const addressPlace = broker.place('brokerIP1');
  if (given === undefined && broker.facts.isPartial) return [];
  if (given === undefined) {
    const text = `${outside} exposes the broker externally, but the broker has no brokerIP1`;
    const ports = isMoved ? ', and set listenPort, targetPort and nodePort to the same number, 30000 or higher' : '';
    const remedy =
      workload.kind === 'operator'
        ? "Set hostNetwork: true in the Broker resource. The broker then announces its node's address."
        : `Set brokerIP1 to the address of the node or load balancer${ports}.`;
    return [{ ...place, case: 'unannounced', text, remedy, places: [addressPlace] }];
  }
  // A host name is assumed to be meant for clients inside Kubernetes.
  if (!isMoved || broker.facts.isPartial || !isIpAddress(given.value.trim())) return [];
  const text = `the broker announces ${given.value.trim()}:${listen}, but is exposed through ${outside}`;
  return [
    {
      case: 'moved',
      file: { path: addressPlace.path },
      line: addressPlace.line,
      text,
      places: [{ path: port.path, line: port.line }],
    },
  ];
}

const reason = 'A broker announces brokerIP1 and its listenPort, regardless of any Service.';
const proof = 'Services exist only in Kubernetes';

export const rule: Rule = {
  title: 'Clients outside Kubernetes can reach the address that a broker announces',
  cases: {
    unannounced: {
      severity: 'error',
      finds: 'a broker that a NodePort or LoadBalancer Service exposes, without brokerIP1',
      consequence:
        'NameServers give clients the pod\'s address. Clients outside Kubernetes get "connect to 10.244.1.7:10911 failed".',
      remedy: 'Set brokerIP1 to the address of the node or load balancer.',
      reason,
      proof,
    },
    moved: {
      severity: 'error',
      finds: 'a broker that is exposed on a different port than it announces',
      consequence:
        'Clients connect to the announced port, which on the node is either closed or belongs to another broker.',
      remedy: 'Set listenPort, targetPort and the external port to the same number. Node ports start at 30000.',
      reason,
      proof,
    },
  },
  check: ({ brokers }) => brokers.flatMap(findProblems),
};
