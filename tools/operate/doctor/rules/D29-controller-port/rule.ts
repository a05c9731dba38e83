import { splitAddresses } from '../../../../../reference-impl/base/address.ts';
import { controllerAddressKey, ownAddress } from '../../../../model/deployment/controllers.ts';
import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import type { Deployment } from '../../../../model/deployment/deployment.ts';
import { parseEndpoint, normalizedAddress } from '../../../../model/deployment/host.ts';
import type { Rule, Diagnostic } from '../../rule.ts';

/** Keys that users invent for a controller's port. No release reads them. */
const inventedPortKeys = ['controllerPort', 'controllerListenPort', 'controllerServerPort'];
/** Values of listenPort that a controller writes when it persists its configuration. */
const defaultListenPorts = new Set([0, 19876]);

function findProblems(file: ConfFile, dialled: ReadonlySet<string>): Diagnostic[] {
  const endpoint = parseEndpoint(ownAddress(file) ?? '');
  const idle = file.facts.pairs.filter(({ key, value }) => {
    if (endpoint === null) return inventedPortKeys.includes(key);
    // In a NameServer's file, listenPort is the NameServer's own port, so check it only for a standalone controller.
    const isMeant = inventedPortKeys.includes(key) || (key === 'listenPort' && file.role === 'controller');
    return isMeant && Number(value) !== endpoint.port && !defaultListenPorts.has(Number(value));
  });
  const [first, ...others] = idle;
  if (first === undefined) return [];
  const isContacted = idle.some(({ value }) => dialled.has(normalizedAddress(`${endpoint?.host}:${value.trim()}`)));
  const lines = idle.map(({ key, value }) => (Number(value) > 0 ? `${key} = ${value.trim()}` : key)).join(' and ');
  const port = endpoint === null ? 'the one' : `${endpoint.port}, the one`;
  return [
    {
      case: isContacted ? 'dialled' : idle.some(({ key }) => key !== 'listenPort') ? 'invented' : 'idle',
      file: { path: first.path ?? file.path },
      line: first.line,
      text: `${lines}: no effect, because the controller's port is ${port} in its ${controllerAddressKey(file)} entry`,
      places: others.map(({ path = file.path, line }) => ({ path, line })),
    },
  ];
}

export const rule: Rule = {
  title: "A controller's port is set by its entry in the peer list",
  cases: {
    dialled: {
      severity: 'error',
      harm: 'start',
      finds: 'a controller port that brokers connect to, set with a key that has no effect',
      consequence: 'No controller listens on the port that brokers connect to, so they never come online.',
      remedy:
        "Use this port in each member's entry in controllerDLegerPeers (jRaft: jRaftControllerRPCAddr), or use the ports of those entries in controllerAddr. Then remove the lines.",
      requirement: 'CTL-CFG-03',
      reason: 'A controller takes its port from its own entry in the peer list.',
      proof: { scenario: 'empty-controller-address' },
      leadsTo: ['D4/not-covered', 'D4/stranger', 'D4/other-names'],
    },
    invented: {
      severity: 'error',
      harm: 'misled',
      finds: 'a port for a controller under a key that no release has, such as controllerPort',
      consequence: 'RocketMQ silently ignores the line. A controller listens on the port in its peer list entry.',
      remedy: "Set the port in this member's entry in controllerDLegerPeers, in every file that lists it.",
      requirement: 'CTL-CFG-03',
      reason: 'A controller takes its port from its own entry in the peer list.',
      proof: { scenario: 'controllers-form-group' },
    },
    idle: {
      severity: 'warning',
      harm: 'misled',
      finds: 'a controller whose listenPort differs from the port in its peer list entry',
      consequence: 'The line has no effect. A controller listens on the port in its peer list entry.',
      remedy: "Remove the line, or change the port in this member's entry, in every file that lists it.",
      requirement: 'CTL-CFG-03',
      reason: 'A controller takes its port from its own entry in the peer list.',
      proof: { scenario: 'controllers-form-group' },
    },
  },
  check: ({ controllers, controllerModeBrokers }: Deployment) => {
    const dialled = new Set(
      controllerModeBrokers.flatMap((broker) => splitAddresses(broker.text('controllerAddr')).map(normalizedAddress)),
    );
    return controllers.flatMap((file) => findProblems(file, dialled));
  },
};
