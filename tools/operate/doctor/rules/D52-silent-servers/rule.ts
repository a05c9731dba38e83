import type { ServerSnapshot, Snapshot } from '../../../../model/cluster/snapshot.ts';
import { hasNoRoute, unreachableText } from '../../../../model/cluster/unreachable.ts';
import { readPeers } from '../../../../model/deployment/controllers.ts';
import type { Deployment } from '../../../../model/deployment/deployment.ts';
import type { Rule, Diagnostic } from '../../rule.ts';
import { diagnosticAtServer, abbreviatedList } from '../../live/at-server.ts';
import { groupsOf } from '../../../../model/cluster/groups.ts';

/** The consequence and remedy for a server that may be healthy, and unreachable only from this machine. */
const outOfReach = {
  consequence: 'Programs on this machine cannot reach it. Programs on other machines may be able to.',
  remedy:
    'Run the check from a machine where its clients run. If it is unreachable there too, check whether it is running.',
};

function check({ running }: Deployment): Diagnostic[] {
  if (running === null) return [];
  const silent = (name: string, servers: readonly ServerSnapshot[], what: (server: ServerSnapshot) => string) =>
    servers
      .filter(({ unreachable }) => unreachable !== null)
      .map((server) => {
        const diagnostic = diagnosticAtServer(name, server, `${what(server)} ${unreachableText(server.unreachable!)}`);
        return Object.assign(diagnostic, hasNoRoute(server) ? outOfReach : {});
      });
  const { brokers, controllers, namesrvs } = running;
  const ofGroup = new Map<ServerSnapshot, string>(brokers.map((broker) => [broker, broker.brokerName]));
  const [masters, slaves] = [true, false].map((isMaster) =>
    brokers.filter(({ brokerId }) => (brokerId === 0) === isMaster),
  );
  return [
    ...silent('master', masters!, (server) => `the master of ${ofGroup.get(server)}`),
    ...silent('slave', slaves!, (server) => `a slave of ${ofGroup.get(server)}`),
    ...unlistedMembers(running),
    ...silent('controller', controllers, () => 'a controller'),
    ...silent('namesrv', namesrvs, () => 'a NameServer'),
  ];
}

/**
 * Reports DLedger members that no NameServer lists. They are found through the other members' dLegerPeers, because
 * NameServers drop a stopped broker.
 */
function unlistedMembers(running: Snapshot): Diagnostic[] {
  return groupsOf(running).flatMap(({ name, replicas }) => {
    const [first] = replicas;
    if (replicas.some(({ settings }) => settings?.get('enableDLegerCommitLog') !== 'true')) return [];
    const listed = new Set(replicas.map(({ settings }) => settings!.get('dLegerSelfId')));
    const missing = readPeers(first!.settings!.get('dLegerPeers') ?? '').peers.filter(({ id }) => !listed.has(id));
    if (missing.length === 0) return [];
    const names = abbreviatedList(missing.map(({ id, host }) => `${id} on ${host}`));
    return [diagnosticAtServer('member', first!, `no NameServer lists ${names} from the DLedger group of ${name}`)];
  });
}

const common = {
  harm: 'now',
  reason: 'Other servers in the cluster list its address.',
} as const;
const proof = 'the finding is observed directly on a running cluster';

export const rule: Rule = {
  title: 'Every server in a running cluster responds',
  cases: {
    master: {
      ...common,
      severity: 'error',
      finds: 'a master in the routes that does not respond',
      consequence: 'Requests for its queues fail until this broker recovers or another becomes master.',
      remedy: 'Check its process and its log. A frozen process is considered alive while its connections are open.',
      proof: { scenario: 'killed-master-detected' },
      leadsTo: ['D55', 'D54'],
    },
    slave: {
      ...common,
      severity: 'warning',
      finds: 'a slave that does not respond',
      consequence: 'Its group has one replica fewer. Stopping the master now may leave the group without any broker.',
      remedy: 'Check its process and its log, and start it before you stop any other broker in its group.',
      proof,
      leadsTo: ['D17', 'D18/waits-for-nobody', 'D18/waits-in-vain', 'D93', 'D54/out'],
    },
    member: {
      ...common,
      severity: 'warning',
      finds: 'a member of a DLedger group that no NameServer lists',
      consequence: 'Without a majority of its members the group accepts no messages.',
      remedy: 'Check its process and its log, and start it before you stop another member.',
      reason: 'The other members list it in dLegerPeers.',
      proof,
    },
    controller: {
      ...common,
      severity: 'warning',
      finds: 'a controller that does not respond',
      consequence: 'Without a majority of the controllers, a failed master is not replaced.',
      remedy: 'Check its process and its log, and start it before you stop another controller.',
      proof: { scenario: 'failover-after-controller-loss' },
    },
    namesrv: {
      ...common,
      severity: 'warning',
      finds: 'a NameServer that does not respond, although brokers list it in namesrvAddr',
      consequence: 'Clients that use only this NameServer find no brokers.',
      remedy: 'Start it, or remove it from the namesrvAddr of every broker and client.',
      proof,
    },
  },
  check,
};
