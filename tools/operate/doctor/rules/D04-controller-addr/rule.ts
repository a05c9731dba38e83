import { splitAddresses } from '../../../../../reference-impl/base/address.ts';
import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import { type ConfiguredControllerList, analyzeControllerList } from '../../analysis/controller-list.ts';
import { parseEndpoint, isIpAddress, normalizedAddress } from '../../../../model/deployment/host.ts';
import { diagnosticAt, type Rule } from '../../rule.ts';
import { commaSeparatorDiagnostic, invalidAddressDiagnostic } from '../../analysis/separators.ts';

const key = 'controllerAddr';

function syntax(broker: ConfFile, { items }: ConfiguredControllerList) {
  const text = broker.text(key);
  if (items.length === 0)
    return [diagnosticAt('empty', broker, key, 'enableControllerMode is true, but controllerAddr is empty')];
  if (text.includes(','))
    return [
      commaSeparatorDiagnostic(
        broker,
        key,
        (whole) => `While ${whole} is down, a broker that starts finds no controller.`,
      ),
    ];
  const portless = items.find((item) => parseEndpoint(item) === null);
  if (portless !== undefined) return [invalidAddressDiagnostic(broker, key, portless)];
  const namesrvs = splitAddresses(broker.text('namesrvAddr')).map(normalizedAddress);
  const namesrv = items.find((item) => namesrvs.includes(normalizedAddress(item)));
  if (namesrv !== undefined)
    return [diagnosticAt('namesrv', broker, key, `${namesrv.trim()} in ${key} is also in namesrvAddr`)];
  const blank = items.find((item) => item !== item.trim());
  return blank === undefined
    ? []
    : [diagnosticAt('blank', broker, key, `a space next to "${blank.trim()}" in ${key}`, /\s;|;\s/.exec(text)?.[0])];
}

function coverage(broker: ConfFile, { items, wanted, isDomain, raftOnly }: ConfiguredControllerList) {
  if (wanted.length === 0 || isDomain) return [];
  const listed = items.map(normalizedAddress);
  const raft = listed.find((address) => raftOnly.includes(address) && !wanted.includes(address));
  if (raft !== undefined)
    return [diagnosticAt('raft-port', broker, key, `${raft} in ${key} is a Raft address (jRaftInitConf)`)];
  const missing = wanted.filter((address) => !listed.includes(address));
  const extra = listed.filter((address) => !wanted.includes(address));
  if (missing.length === 0) {
    return extra.length === 0
      ? []
      : [diagnosticAt('stranger', broker, key, `${extra.join(' and ')} in ${key} is not a controller in these files`)];
  }
  if (mayBeTheSame(missing, extra)) {
    return [
      diagnosticAt(
        'other-names',
        broker,
        key,
        `${key} lists ${extra.join(';')}, but the controllers are listed as ${missing.join(';')}`,
      ),
    ];
  }
  const lacking = diagnosticAt(
    'not-covered',
    broker,
    key,
    `${key} = ${items.join(';')} does not include ${missing.join(' and ')}`,
  );
  if (missing.length < wanted.length) return [lacking];
  const consequence = 'No controller listens at any of these addresses, so the broker never comes online.';
  return [{ ...lacking, consequence }];
}

/**
 * Whether the extra addresses may be aliases of the missing ones: same ports, and at least one host name among them.
 */
function mayBeTheSame(missing: readonly string[], extra: readonly string[]): boolean {
  const ports = (addresses: readonly string[]) =>
    addresses
      .map((address) => String(parseEndpoint(address)?.port))
      .sort()
      .join();
  const all = [...missing, ...extra].map((address) => parseEndpoint(address)?.host ?? '');
  return ports(missing) === ports(extra) && !all.every(isIpAddress);
}

export const rule: Rule = {
  title: 'controllerAddr lists every controller, separated by semicolons',
  cases: {
    empty: {
      severity: 'error',
      finds: 'controller mode without controllerAddr',
      consequence:
        'The broker prints "boot success" but never registers: clients do not find it, and it refuses messages.',
      remedy: 'Set controllerAddr = host:port;host:port;host:port.',
      requirement: 'CTL-BRK-02',
      proof: { scenario: 'empty-controller-address' },
    },
    commas: {
      severity: 'error',
      finds: 'controllerAddr with commas',
      consequence: 'RocketMQ reads the whole value as one address, so the broker never comes online.',
      remedy: 'Separate the controllers with semicolons.',
      requirement: 'CTL-BRK-03',
      proof: { scenario: 'leader-killed' },
    },
    port: {
      severity: 'error',
      finds: 'an entry of controllerAddr without a port',
      consequence:
        'The broker never connects to that controller, with or without fetchControllerAddrByDnsLookup. If it is the only one, the broker never comes online.',
      remedy: 'Write each entry as host:port.',
      requirement: 'CTL-BRK-03',
      proof: { scenario: 'empty-controller-address' },
    },
    namesrv: {
      severity: 'error',
      finds: 'controllerAddr with the address of a NameServer',
      consequence:
        "A NameServer's port does not handle controller requests, even if a controller is embedded. A broker without another address never comes online.",
      remedy: "List the addresses from the controllers' controllerDLegerPeers or jRaftControllerRPCAddr.",
      requirement: 'CTL-BRK-04',
      reason: 'controllerAddr must list the addresses that the controllers listen on.',
      proof: { scenario: 'empty-controller-address' },
    },
    blank: {
      severity: 'warning',
      finds: 'spaces around a semicolon in controllerAddr',
      consequence: 'RocketMQ keeps the space as part of the host name, which then does not resolve.',
      remedy: 'Remove the spaces.',
      requirement: 'CTL-BRK-03',
      proof: { scenario: 'leader-killed' },
    },
    'not-covered': {
      severity: 'error',
      finds: 'a controller that is missing from controllerAddr',
      consequence:
        'That controller gets no heartbeats. When it becomes the leader, it considers the broker dead and elects another master.',
      remedy: 'List every controller.',
      requirement: 'CTL-BRK-04',
      proof: { scenario: 'next-leader-knows-replicas' },
    },
    'other-names': {
      severity: 'warning',
      finds: 'controllerAddr and a peer list that use different names for the controllers',
      consequence:
        'The doctor cannot tell whether every controller is listed. Brokers use both forms, so both must resolve on their machines.',
      remedy: 'Use the addresses from the peer list.',
      requirement: 'CTL-BRK-04',
      reason: 'controllerAddr must list the addresses that the controllers listen on.',
      proof: { scenario: 'controllers-form-group' },
    },
    stranger: {
      severity: 'warning',
      finds: 'an entry of controllerAddr that is not a controller',
      consequence: 'The broker keeps trying to connect to that address.',
      remedy: "Remove the entry, or pass that controller's file to the doctor.",
      requirement: 'CTL-BRK-04',
      reason: 'controllerAddr must list the addresses that the controllers listen on.',
      proof: { scenario: 'next-leader-knows-replicas' },
    },
    'raft-port': {
      severity: 'error',
      finds: 'controllerAddr with the Raft ports of jRaft controllers',
      consequence: 'Those ports serve only Raft traffic, so the broker never comes online.',
      remedy: 'List the addresses from jRaftControllerRPCAddr.',
      requirement: 'CTL-CFG-16',
      proof: 'the jRaft kernel is not implemented in the reference server',
    },
  },
  check: (deployment) =>
    deployment.controllerModeBrokers.flatMap((broker) => {
      const list = analyzeControllerList(broker, deployment);
      const wrong = syntax(broker, list);
      return wrong.length > 0 || broker.flag('fetchControllerAddrByDnsLookup') ? wrong : coverage(broker, list);
    }),
};
