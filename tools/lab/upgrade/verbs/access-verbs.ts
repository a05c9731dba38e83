import { notRunningRule } from '../rules/process-rules.ts';
import { type VerbDefinitions, applicableConditions, areGroupsServed, mqadminQuery } from './verb.ts';
import { t } from '../../../base/text/language.ts';
import { copyUsers, copyAclRules } from '../run/copy-users.ts';

const onBoth = (subcommand: string) =>
  ['{master.address}', '{address}'].map((address) => mqadminQuery(subcommand, '-b', address));

export const accessVerbs: VerbDefinitions<'add accounts' | 'copy accounts' | 'copy users' | 'copy rules'> = {
  'add accounts': {
    about:
      'Has the operator give an account to each client that lacks one. A rehearsal adds one, which `accounts accepted` tries.',
    example: 'add accounts: replicas',
    title: () => t`Add accounts`,
    effects: { accounts: 'edits files' },
    isForBrokers: true,
    run: (member, { site }) => site.accountFiles.addAccount(member),
    instruction: () => [
      'Find the clients that connect without an account: scripts, monitoring and others whose address is in globalWhiteRemoteAddresses. Give each an account in the plain_acl.yml of every broker, and configure the client with its credentials. The new access control has no IP allow list that skips authentication.',
    ],
    before: (step) => applicableConditions({ online: areGroupsServed(step) }),
  },
  'copy accounts': {
    about: 'Copies the account files to the new release again.',
    example: 'copy accounts: replicas',
    title: () => t`Copy accounts`,
    effects: { accounts: 'copies files' },
    isForBrokers: true,
    run: (member, { site }) => site.accountFiles.copyToOtherRelease(member),
    instruction: () => [
      'The new release creates users from the files in its own conf folder, which lack these changes. Copy the account files again, and also one that -Drocketmq.acl.plain.file names. From now on, change no account until the last step.',
      { use: 'copy accounts' },
    ],
  },
  'copy users': {
    about: "Copies the users of the group's master to a running broker.",
    example: 'copy users: slaves',
    title: () => t`Copy users to`,
    effects: { accounts: 'copies to broker' },
    isForBrokers: true,
    run: async (member, { site }) => `${member.name}: ${await copyUsers(site, member)} users copied`,
    instruction: () => [
      'Copy the users that the broker lacks, such as those of your own metadata provider:',
      { run: ['mqadmin', 'copyUser', '-f', '{master.address}', '-t', '{address}'] },
      'Both brokers must list the same users. The output contains their passwords:',
      ...onBoth('listUser'),
    ],
    rules: [notRunningRule],
  },
  'copy rules': {
    about: 'Copies their rules likewise.',
    example: 'copy rules: slaves',
    title: () => t`Copy rules to`,
    effects: { accounts: 'copies to broker' },
    isForBrokers: true,
    run: async (member, { site }) => `${member.name}: the rules of ${await copyAclRules(site, member)} users copied`,
    instruction: () => [
      'Copy the rules:',
      { run: ['mqadmin', 'copyAcl', '-f', '{master.address}', '-t', '{address}'] },
      'Both brokers must list the same rules:',
      ...onBoth('listAcl'),
    ],
    rules: [notRunningRule],
  },
};
