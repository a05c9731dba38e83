import { splitCommaList, isJRaft, memberAddresses } from '../../../../model/deployment/controllers.ts';
import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import { hasEmbeddedController } from '../../../../model/deployment/deployment.ts';
import { parseEndpoint, isLoopback } from '../../../../model/deployment/host.ts';
import { peerContainerMismatches } from '../../analysis/peer-containers.ts';
import { raftGroupInconsistencies } from '../../analysis/raft-group.ts';
import { raftConfigKeysOf } from '../../../../model/deployment/raft-members.ts';
import { diagnosticAt, type Rule, type Diagnostic } from '../../rule.ts';
import { findRaftMembershipError } from '../../analysis/wrong-members.ts';

function checkControllerFile(file: ConfFile): Diagnostic[] {
  const wrong = hasEmbeddedController(file) ? null : findRaftMembershipError(file);
  const diagnostics: Diagnostic[] =
    wrong === null
      ? []
      : [{ ...diagnosticAt(wrong.what, file, wrong.key, wrong.text, wrong.part), lacks: wrong.lacks }];
  const { group } = raftConfigKeysOf(file);
  return file.text(group) === ''
    ? [...diagnostics, diagnosticAt('group-missing', file, group, `${group} is not set`)]
    : diagnostics;
}

function checkGroupSize(first: ConfFile): Diagnostic[] {
  const addresses = isJRaft(first) ? splitCommaList(first.text('jRaftInitConf')) : memberAddresses(first);
  if (addresses.every((address) => isLoopback(parseEndpoint(address)?.host ?? ''))) return [];
  if (addresses.length === 1)
    return [diagnosticAt('single', first, raftConfigKeysOf(first).members, 'the group has only one controller')];
  return addresses.length % 2 === 0
    ? [diagnosticAt('even', first, raftConfigKeysOf(first).members, `the group has ${addresses.length} controllers`)]
    : [];
}

export const rule: Rule = {
  title: 'Controllers in a group share one group name and one peer list, which includes each of them',
  cases: {
    peers: {
      severity: 'error',
      finds: 'a peer list that is missing, has a duplicate id, or is not in the form id-host:port;id-host:port',
      consequence: 'The controller exits at start with code 255.',
      remedy: 'Set controllerDLegerPeers = n0-host:port;n1-host:port;n2-host:port.',
      requirement: 'CTL-CFG-03',
      proof: { scenario: 'controller-unknown-self-id' },
    },
    'self-id': {
      severity: 'error',
      finds: 'a self id that is missing or not in the peer list',
      consequence: 'The controller exits at start with code 255.',
      remedy:
        "Set controllerDLegerSelfId to this controller's id in the peer list. With jRaft, set jRaftServerId to its entry in jRaftInitConf.",
      requirement: 'CTL-CFG-04',
      proof: { scenario: 'controller-unknown-self-id' },
    },
    'group-missing': {
      severity: 'error',
      finds: 'no group name',
      consequence: 'The controllers elect no leader, so no broker in controller mode comes online.',
      remedy: 'Set controllerDLegerGroup to the same name on every member.',
      requirement: 'CTL-CFG-02',
      proof: { scenario: 'controller-other-group' },
    },
    'group-differs': {
      severity: 'error',
      finds: 'members with different group names',
      consequence:
        'The controller with the different name never joins, so the group is one member short and may have no majority.',
      remedy: 'Give every member the same group name.',
      requirement: 'CTL-CFG-02',
      proof: { scenario: 'controller-other-group' },
    },
    'peers-differ': {
      severity: 'error',
      finds: 'members with different peer lists',
      consequence:
        'The controllers calculate majorities from different peer lists, and give brokers different addresses.',
      remedy: 'Use the same peer list on every member.',
      requirement: 'CTL-CFG-03',
      proof: { scenario: 'controller-lacks-peer' },
    },
    address: {
      severity: 'error',
      harm: 'start',
      finds: 'a member with the address of another machine, for example after copying an entry',
      consequence:
        'The controller whose address is missing is unreachable. The group is one member short, and loses its majority as soon as another controller fails.',
      remedy: "List each member with the address of its own machine, in every member's peer list.",
      requirement: 'CTL-CFG-03',
      proof: { scenario: 'controller-lacks-peer' },
    },
    container: {
      severity: 'error',
      harm: 'start',
      finds: 'a member that the peer list has under the name of another container, or of none',
      consequence:
        'The other controllers cannot reach that member. If they are no majority without it, they elect no leader.',
      remedy:
        "List each member under the name of its own container, in every member's peer list and in controllerAddr.",
      requirement: 'CTL-CFG-03',
      proof: 'no scenario runs containers',
    },
    'self-id-twice': {
      severity: 'error',
      finds: 'two members with the same self id',
      consequence: 'Two processes act as the same member, and another member is missing.',
      remedy:
        'Compare the entries with the machines: either the id in one file or the address of an entry was copied. A controller that has already run stores its data under its id.',
      requirement: 'CTL-CFG-04',
      proof: { scenario: 'controller-unknown-self-id' },
    },
    single: {
      severity: 'warning',
      finds: 'a single controller, not on loopback',
      consequence: 'While it is down, brokers keep working, but a failed master is not replaced.',
      remedy: 'Run three controllers on three machines.',
      requirement: 'CTL-DEP-06',
      proof: { scenario: 'traffic-without-controller' },
    },
    even: {
      severity: 'warning',
      finds: 'an even number of controllers',
      consequence:
        'The group tolerates no more failures than it would with one controller fewer: a majority is 2 out of 2, or 3 out of 4.',
      remedy: 'Run three or five controllers.',
      requirement: 'CTL-DEP-04',
      proof: { scenario: 'failover-after-controller-loss' },
    },
  },
  check: ({ controllers, controllerGroups, workloads }) => [
    ...controllers.flatMap(checkControllerFile),
    ...controllerGroups.flatMap(raftGroupInconsistencies),
    ...controllerGroups.flatMap((files) => peerContainerMismatches(files, workloads)),
    ...controllerGroups.flatMap(([first]) => checkGroupSize(first!)),
  ],
};
