// The checks of processes and routes.
import { parseAddress } from '../../../../../reference-impl/base/address.ts';
import { t } from '../../../../base/text/language.ts';
import type { CommandPart } from '../../../../lab/upgrade/instructions/instruction.ts';
import { alwaysWritableTopic } from '../../../../lab/upgrade/instructions/write-permission.ts';
import type { SiteMember } from '../../../../lab/upgrade/site.ts';
import { type CheckRowBuilders, withOutputTest } from './check-row.ts';
import type { CheckSubject } from './check-subject.ts';
import { addressOf } from './check-subject.ts';
import { exitCheckRow } from './exit-checks.ts';
import { sleepCommand, type OutputTest, awkString } from './output-test.ts';

export const serverChecks = {
  serves: (subject) =>
    subject.members.map((member) => {
      const row = { expected: t`${member.name} responds.`, commands: [probeOf(member, subject)] };
      return withOutputTest(row, member.role === 'broker' ? releaseTest(member, subject) : responseTest);
    }),
  'another serves': (subject) => {
    const { first, members, names } = subject;
    const peers = first.group === null ? subject.runningServers : subject.running(first.group);
    const others = peers.filter((peer) => peer.role === first.role && !members.includes(peer));
    const expected = t`Another server of the same kind as ${names} responds to mqadmin without an error.`;
    return [withOutputTest({ expected, commands: others.map((other) => probeOf(other, subject)) }, responseTest)];
  },
  stopped: (subject) => subject.members.map((member) => exitCheckRow(member, subject)),
  'does not serve': (subject) =>
    subject.members.map((member) => ({
      expected: t`${member.name} refuses connections a minute after its start.`,
      test: {
        sources: [sleepCommand(60), probeOf(member, subject)],
        rules: `${responseTest.rules} /Remoting(Connect|SendRequest)Exception/ && index($0, ${awkString(`:${parseAddress(addressOf(member)).port}`)}) { refused++ }`,
        passes: 'refused && !responds',
        readsErrors: true,
      },
    })),
  'not online': (subject) => {
    const { namesrvs } = subject;
    const row = {
      expected: t`No NameServer lists a broker of ${subject.groupNames}.`,
      commands: namesrvs.map((address) => subject.ask(['clusterList', '-n', address])),
    };
    const rules = `/^#Cluster Name/ { n++ } ${rowsOfGroups(subject)}$4 ~ /:/ { brokers++ }`;
    return [withOutputTest(row, { rules, passes: `n == ${namesrvs.length} && !brokers` })];
  },
  online: (subject) => {
    const { groups } = subject.step;
    const brokers = groups.flatMap((group) => subject.running(group)).length;
    const row = {
      expected: t`The NameServers list the master and every running slave of ${subject.groupNames}.`,
      commands: [subject.clusterList],
      remedy: t`${subject.readLog} If a broker is missing from the list, check its namesrvAddr.`,
    };
    const rules = `${rowsOfGroups(subject)}$5 ~ /^V/ { brokers++; if ($3 == 0) masters++ }`;
    return [withOutputTest(row, { rules, passes: `brokers >= ${brokers} && masters >= ${groups.length}` })];
  },
  acknowledged: (subject) => {
    const row = {
      expected: t`Messages arrive in ${subject.groupNames}.`,
      commands: [subject.clusterList],
      remedy: t`Producers need up to 30 s to return to a group, and this check cannot pass while none is sending. Read their logs.`,
    };
    const rules = `${rowsOfGroups(subject)}$3 == 0 && $6 + 0 > 0 { busy++ }`;
    return [withOutputTest(row, { rules, passes: `busy >= ${subject.hasManyGroups ? 1 : subject.groups.length}` })];
  },
  'writes forbidden': (subject) =>
    subject.groups.map((group) => {
      const { namesrvs } = subject;
      const row = {
        expected: t`No NameServer lists a writable queue of ${group}.`,
        commands: namesrvs.map((address) => subject.ask(['topicRoute', '-n', address, '-t', alwaysWritableTopic])),
        remedy: t`Repeat the command that forbids writes, and read its output.`,
      };
      // The route has the queues of all groups. In each entry, the group's name precedes the permission.
      const rules = `/"brokerName"/ { ours = index($0, ${awkString(`"${group}"`)}) } ours && /"perm": *[0145]/ { closed++ }`;
      return withOutputTest(row, { rules, passes: `closed == ${namesrvs.length}` });
    }),
  'routes refreshed': () => [
    { expected: t`Writes have been forbidden for 30 s.`, test: { sources: [sleepCommand(30)] } },
  ],
} satisfies CheckRowBuilders;

const responseTest = {
  rules: '/^(#Cluster Name|#ControllerGroup|brokerVersionDesc)/ { responds++ }',
  passes: 'responds',
};

function probeOf(member: SiteMember, subject: CheckSubject): CommandPart {
  if (member.role === 'broker') return subject.status(member);
  return member.role === 'controller'
    ? subject.metadata(addressOf(member))
    : subject.ask(['clusterList', '-n', addressOf(member)]);
}

/**
 * Returns a test that fails if the broker reports the other release of the upgrade, which it should not be running. The
 * expected release is not required, because a custom build need not report its exact number.
 */
function releaseTest(broker: SiteMember, subject: CheckSubject): Omit<OutputTest, 'sources'> {
  const { from, to } = subject.files;
  const { target } = subject.stateOf(broker);
  const other = (target === to ? from : to)?.rocketmq;
  const isKnown = other != null && other !== target.rocketmq;
  return {
    rules: '$1 == "brokerVersionDesc" { release = $3 }',
    passes: `release != ""${isKnown ? ` && release != "V${other.replaceAll('.', '_')}"` : ''}`,
    shows: 'release',
  };
}

/** The beginning of an awk pattern for the rows of `clusterList` that belong to the step's groups. */
function rowsOfGroups({ hasManyGroups, groups }: CheckSubject): string {
  if (hasManyGroups) return '';
  const any = groups.map((group) => `$2 == ${awkString(group)}`).join(' || ');
  return groups.length === 1 ? `${any} && ` : `(${any}) && `;
}
