import { splitCommaList, isJRaft } from '../../../../model/deployment/controllers.ts';
import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import { parseEndpoint, normalizedHost } from '../../../../model/deployment/host.ts';
import { diagnosticAt, type Rule } from '../../rule.ts';

const raft = 'jRaftInitConf';
const rpc = 'jRaftControllerRPCAddr';

function findProblems(file: ConfFile) {
  const unset = [raft, rpc].find((key) => file.given(key) === undefined);
  if (unset !== undefined)
    return [diagnosticAt('default', file, unset, `${unset} is not set and defaults to ${file.text(unset)}`)];
  const semicolon = [raft, rpc].find((key) => file.text(key).includes(';'));
  if (semicolon !== undefined)
    return [diagnosticAt('separator', file, semicolon, `semicolons in ${semicolon} = ${file.text(semicolon)}`, ';')];
  const members = splitCommaList(file.text(raft));
  const addresses = splitCommaList(file.text(rpc));
  if (members.length !== addresses.length) {
    return [
      diagnosticAt('length', file, rpc, `${raft} has ${members.length} entries, but ${rpc} has ${addresses.length}`),
    ];
  }
  const hosts = [members, addresses].map((list) =>
    list.map((item) => normalizedHost(parseEndpoint(item)?.host ?? item)),
  );
  const place = hosts[0]!.findIndex((host, i) => host !== hosts[1]![i]);
  const isPermutation = hosts[0]!.toSorted().join() === hosts[1]!.toSorted().join();
  if (place < 0 || !isPermutation) return [];
  return [
    diagnosticAt(
      'order',
      file,
      rpc,
      `entry ${place + 1} is ${members[place]} in ${raft}, but ${addresses[place]} in ${rpc}`,
    ),
  ];
}

export const rule: Rule = {
  title: 'The two lists of a jRaft controller name the same members in the same order',
  cases: {
    default: {
      severity: 'error',
      finds: 'a jRaft controller without jRaftInitConf or jRaftControllerRPCAddr',
      consequence: 'The default lists three controllers on localhost.',
      remedy: 'Set both lists on every member.',
      requirement: 'CTL-CFG-16',
      proof: 'the jRaft kernel is not implemented in the reference server',
    },
    separator: {
      severity: 'error',
      finds: 'semicolons in a jRaft list',
      consequence:
        'The list cannot be parsed, so the controller does not start. Unlike controllerAddr, jRaft lists are separated by commas.',
      remedy: 'Separate the entries with commas.',
      requirement: 'CTL-CFG-15',
      reason: 'jRaft splits its address lists at commas.',
      proof: 'the jRaft kernel is not implemented in the reference server',
    },
    length: {
      severity: 'error',
      finds: 'lists of different lengths',
      consequence:
        "The leader's address is looked up by its position in the list, so a leader without an entry is unreachable.",
      remedy: 'Give each member of jRaftInitConf an entry in jRaftControllerRPCAddr, in the same order.',
      requirement: 'CTL-CFG-16',
      proof: 'the jRaft kernel is not implemented in the reference server',
    },
    order: {
      severity: 'error',
      finds: 'lists of the same machines in different orders',
      consequence: "Brokers get another member's address instead of the leader's.",
      remedy: 'Use the same order in both lists.',
      requirement: 'CTL-CFG-16',
      proof: 'the jRaft kernel is not implemented in the reference server',
    },
  },
  check: ({ controllers }) => controllers.filter(isJRaft).flatMap(findProblems),
};
