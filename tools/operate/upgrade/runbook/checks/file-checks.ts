// The checks of a server's files. They have a command only where the path on the host is known.
import path from 'node:path';
import { t } from '../../../../base/text/language.ts';
import { command } from '../../../../lab/upgrade/instructions/instruction.ts';
import { type SiteMember, operationsOf } from '../../../../lab/upgrade/site.ts';
import type { CheckRows } from './check-row.ts';
import type { CheckSubject } from './check-subject.ts';
import { addressOf } from './check-subject.ts';
import type { OutputTest } from './output-test.ts';

export const fileChecks: CheckRows = {
  'read from slaves': (subject) =>
    subject.groups
      .flatMap((group) => subject.running(group).filter((replica) => replica !== subject.fixedMaster(group)))
      .filter((slave) => subject.stateOf(slave).target.release === 'new')
      .map((slave) => ({
        expected: t`The configuration of ${slave.name} has slaveReadEnable=true.`,
        test: settingTest(slave, 'slaveReadEnable', 'value == "true"', subject),
        remedy: t`Set it, and restart the slave.`,
      })),
  'no learner': (subject) =>
    subject.members.map((member) => ({
      expected: t`The configuration of ${member.name} does not have asyncLearner=true.`,
      test: settingTest(member, 'asyncLearner', 'NR && value != "true"', subject),
    })),
  'log empty': ({ members }) =>
    members.map((member) => ({
      expected: t`The folder commitlog in the store of ${member.name} is empty.`,
      test: storeTest(member, String.raw`/\/commitlog\/./`, 'NR && !found'),
    })),
  'data in DLedger form': ({ members }) =>
    members.map((member) => ({
      expected: t`The store of ${member.name} has a folder dledger-… with files in data.`,
      test: storeTest(member, String.raw`/\/dledger-[^\/]*\/data\/./`, 'found'),
    })),
  'no DLedger data': ({ members }) =>
    members.map((member) => ({
      expected: t`The store of ${member.name} has no folder dledger-….`,
      test: storeTest(member, String.raw`/\/dledger-[^\/]*\/data$/`, 'NR && !found'),
    })),
  'no epoch file': ({ members }) =>
    members.map((member) => ({
      expected: t`The store of ${member.name} has neither epochFileCheckpoint nor epochFileCheckpoint.bak.`,
      test: storeTest(member, String.raw`/\/epochFileCheckpoint(\.bak)?$/`, 'NR && !found'),
    })),
  // Only the operator knows which topics and accounts there must be.
  'topics known': ({ names }) => [
    {
      expected: t`config/topics.json and config/subscriptionGroup.json in the store of ${names} have all topics and consumer groups.`,
    },
  ],
  'accounts accepted': (subject) => [
    {
      expected: t`${subject.names} lists every account of plain_acl.yml as a user, including those that you added.`,
      commands: subject.members.map((member) => subject.ask(['listUser', '-b', addressOf(member)])),
      remedy: t`The broker has read an outdated file. Copy the current account files into the conf folder of the new release, and restart the broker. Do not upgrade another one before that.`,
    },
  ],
};

/** @param passes an awk expression about `value`, which is that of the key's last line, in lower case */
function settingTest(member: SiteMember, key: string, passes: string, subject: CheckSubject): OutputTest | undefined {
  const operations = operationsOf(member);
  const { file, within, pathOnHost } = operations.conf(subject.stateOf(member).isSwitched);
  if (within !== null) return undefined;
  const place = pathOnHost === null ? { beside: file } : {};
  return {
    sources: [
      command(operations.host, ['cat', pathOnHost ?? `./${path.basename(file)}`], { ...place, readOnly: true }),
    ],
    rules: String.raw`sub(/^[ \t]*${key}[ \t=:]+/, "") { sub(/\r$/, ""); value = tolower($0) }`,
    passes,
  };
}

/** @param pattern finds a path in the store */
function storeTest(member: SiteMember, pattern: string, passes: string): OutputTest | undefined {
  const { host, hostPath } = operationsOf(member);
  const { store } = member.labels;
  if (hostPath !== undefined || store === undefined) return undefined;
  const listing = command(host, ['find', '-L', store, '-maxdepth', '3'], { readOnly: true });
  return { sources: [listing], rules: `${pattern} { found++ }`, passes };
}
