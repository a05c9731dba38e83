import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import type { Deployment } from '../../../../model/deployment/deployment.ts';
import { dledgerGroups } from '../../../../model/deployment/dledger-groups.ts';
import { isLoopback } from '../../../../model/deployment/host.ts';
import { listenPort } from '../../../../model/deployment/ports.ts';
import { peerContainerMismatches } from '../../analysis/peer-containers.ts';
import { raftGroupInconsistencies } from '../../analysis/raft-group.ts';
import { raftMembersOf } from '../../../../model/deployment/raft-members.ts';
import { diagnosticAt, type Rule, type Diagnostic } from '../../rule.ts';
import { findRaftMembershipError } from '../../analysis/wrong-members.ts';

const key = 'dLegerPeers';

/** Reports each kind of peer list error once per group, since all members usually share it. */
function peerListDiagnostics(files: readonly ConfFile[]): Diagnostic[] {
  const wrong = files.flatMap((file) => {
    const found = findRaftMembershipError(file);
    return found === null ? [] : [{ file, ...found }];
  });
  return [...Map.groupBy(wrong, ({ what }) => what)].map(([what, [first, ...others]]) => {
    const places = others.map(({ file, key: wrongKey }) => file.place(wrongKey));
    return Object.assign(diagnosticAt(what, first!.file, first!.key, first!.text, first!.part), {
      places,
      lacks: first!.lacks,
    });
  });
}

function incomplete(file: ConfFile): Diagnostic[] {
  const known = new Set(raftMembersOf(file).map(({ id }) => id));
  const preferred = file.text('preferredLeaderId');
  const isUnknown = known.size > 0 && preferred !== '' && preferred.split(';').some((id) => !known.has(id));
  return [
    ...(file.text('dLegerGroup') === ''
      ? [diagnosticAt('group-missing', file, 'dLegerGroup', 'dLegerGroup is not set')]
      : []),
    ...(isUnknown
      ? [
          diagnosticAt(
            'preferred',
            file,
            'preferredLeaderId',
            `preferredLeaderId = ${preferred} is not a member of the group`,
          ),
        ]
      : []),
  ];
}

function loopback(files: readonly ConfFile[], deployment: Deployment): Diagnostic[] {
  return files.flatMap((file) => {
    const member = raftMembersOf(file).find(({ host }) => isLoopback(host));
    const other = member === undefined ? null : elsewhere(file, files, deployment);
    return other === null
      ? []
      : [diagnosticAt('loopback', file, key, `${key} lists ${member!.id} at ${member!.address}, but ${other}`)];
  });
}

/** Describes the evidence that the group spans several machines; null if there is none. */
function elsewhere(file: ConfFile, files: readonly ConfFile[], deployment: Deployment): string | null {
  const remote = raftMembersOf(file).find(({ host }) => !isLoopback(host));
  if (remote !== undefined) return `${remote.id} at ${remote.address}`;
  const hosts = [...new Set(files.flatMap((other) => deployment.hostOf(other) ?? []))];
  if (hosts.length > 1) return `its brokers are on ${hosts.join(', ')}`;
  // If the hosts are unknown, equal ports show that the brokers are on different machines: on one machine, each would
  // need its own port.
  const ports = new Set(files.map((other) => listenPort(other, 10911)));
  return hosts.length === 0 && ports.size === 1 && files.length > 1
    ? `its brokers all use listenPort ${[...ports][0]}, so they must be on different machines`
    : null;
}

function size([first]: readonly ConfFile[]): Diagnostic[] {
  const { length } = raftMembersOf(first!);
  if (length === 0 || raftMembersOf(first!).every(({ host }) => isLoopback(host))) return [];
  if (length === 1) return [diagnosticAt('single', first!, key, `one member in ${key}`)];
  return length % 2 === 0 ? [diagnosticAt('even', first!, key, `${length} members in ${key}`)] : [];
}

const noScenario = 'no scenario starts a DLedger group with this error';

const link = 'https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/docs/en/dledger/deploy_guide.md';

export const rule: Rule = {
  title: 'Brokers in a DLedger group share one member list, and each has a different id from it',
  cases: {
    peers: {
      severity: 'error',
      harm: 'start',
      finds: 'dLegerPeers that is missing, has a duplicate id, or is not in the form n0-host:port;n1-host:port',
      consequence: 'The broker exits at start with code 255.',
      remedy: 'Set dLegerPeers = n0-host:port;n1-host:port;n2-host:port, with semicolons and without spaces.',
      link,
      reason: 'DLedger splits the list at semicolons, and splits each entry into id and address at the first hyphen.',
      proof: noScenario,
    },
    'no-number': {
      severity: 'error',
      harm: 'start',
      finds: 'a dLegerSelfId that is not one letter followed by a number',
      consequence:
        'The broker exits at start with code 255 and a NumberFormatException, because it derives its brokerId from the number in the id.',
      remedy: "Name the members n0, n1 and n2, in every broker's dLegerPeers and dLegerSelfId.",
      link,
      reason: 'Everything after the first letter of the id must be a number.',
      proof: noScenario,
    },
    'self-id': {
      severity: 'error',
      harm: 'start',
      finds: 'a dLegerSelfId that is missing or not a member',
      consequence: 'The broker exits at start with code 255.',
      remedy: "Set dLegerSelfId to this broker's id in dLegerPeers, such as dLegerSelfId = n0.",
      link,
      reason: 'A broker finds its own Raft address by its id.',
      proof: noScenario,
    },
    'self-id-twice': {
      severity: 'error',
      harm: 'start',
      finds: 'two brokers in a DLedger group with the same dLegerSelfId, for example after copying a file',
      consequence:
        'Two processes claim to be the same member, and another member is missing. Without a majority there is no leader, and the group accepts no messages.',
      remedy:
        'Give each broker the id of its own entry: n0, n1, n2. A member that has already run stores its data under its id.',
      link,
      reason: 'A member refuses requests for any id other than its own.',
      proof: noScenario,
    },
    'group-missing': {
      severity: 'error',
      harm: 'start',
      finds: 'dLegerGroup is not set',
      consequence: "Members reject each other's requests, so no leader is elected and the group accepts no messages.",
      remedy: 'Set dLegerGroup to the same name on every member.',
      link,
      reason: 'Each request between members carries the name of the group, and is refused without one.',
      proof: noScenario,
    },
    preferred: {
      severity: 'warning',
      harm: 'misled',
      finds: 'a preferredLeaderId that is not a member',
      consequence: 'It has no effect: any member can become leader.',
      remedy: 'Use ids from dLegerPeers, separated by semicolons.',
      link,
      reason: 'The leader transfers leadership only to members that it knows.',
      proof: noScenario,
    },
    'group-differs': {
      severity: 'error',
      finds: 'members with different dLegerGroup',
      consequence:
        'A member refuses requests from another group, so the group is one member short and may have no majority.',
      remedy: 'Give every member the same dLegerGroup.',
      link,
      reason: 'Each request between members carries the name of the group.',
      proof: noScenario,
    },
    'peers-differ': {
      severity: 'error',
      finds: 'members with different member lists',
      consequence:
        'The members calculate majorities from different lists, so elections fail or two leaders are elected.',
      remedy: 'Use the same dLegerPeers on every member.',
      link,
      reason: "A majority is more than half of the entries in a member's list.",
      proof: noScenario,
      leadsTo: ['D24/even', 'D24/single'],
    },
    address: {
      severity: 'error',
      harm: 'start',
      finds: 'a member with the address of another machine, for example after copying an entry',
      consequence:
        'The member whose address is missing is unreachable, so the group loses its majority as soon as another one fails.',
      remedy: "List each member with the address of its own machine, in every member's dLegerPeers.",
      link,
      reason: 'Members find each other only through this list.',
      proof: noScenario,
    },
    container: {
      severity: 'error',
      harm: 'start',
      finds: 'a member that dLegerPeers lists under the name of another container, or of none',
      consequence:
        'The other members cannot reach that member. If they are no majority without it, the group has no leader and accepts no messages.',
      remedy: "List each member under the name of its own container, in every member's dLegerPeers.",
      link,
      reason: 'Members find each other only through this list, and each listens only on the port of its own entry.',
      proof: 'no scenario runs containers',
    },
    loopback: {
      severity: 'error',
      harm: 'start',
      finds: 'a loopback address in dLegerPeers, while members are on several machines',
      consequence:
        'Each broker looks for the others on its own machine. No leader is ever elected, and no broker registers as master.',
      remedy: 'List each member with the address of its machine, and use the same list in every file.',
      link,
      reason: "RocketMQ's sample files are for three brokers on one machine.",
      proof: noScenario,
    },
    single: {
      severity: 'warning',
      finds: 'a DLedger group of one member, not on loopback',
      consequence: 'Its messages have no replica, and there is no failover.',
      remedy: 'Run three members on three machines.',
      link,
      reason: 'A single member is its own majority.',
      proof: noScenario,
    },
    even: {
      severity: 'warning',
      finds: 'an even number of members',
      consequence:
        'The group tolerates no more failures than it would with one member fewer. With two members, neither may fail.',
      remedy: 'Run three or five members.',
      leadsTo: ['D98/dledger-majority'],
      link,
      reason: 'A majority is 2 out of 2, or 3 out of 4.',
      proof: noScenario,
    },
  },
  check: (deployment) => {
    const groups = dledgerGroups(deployment);
    return [
      ...groups.flatMap(peerListDiagnostics),
      ...groups.flat().flatMap(incomplete),
      ...groups.flatMap(raftGroupInconsistencies),
      ...groups.flatMap((files) => peerContainerMismatches(files, deployment.workloads)),
      ...groups.flatMap((files) => loopback(files, deployment)),
      ...groups.flatMap(size),
    ];
  },
};
