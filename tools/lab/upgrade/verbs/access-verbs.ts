import { notRunning } from '../rules/process-rules.ts';
import { type Verbs, applying, areServed, query } from './verb.ts';

const onBoth = (subcommand: string) =>
  ['{master.address}', '{address}'].map((address) => query(subcommand, '-b', address));

export const accessVerbs: Verbs<'add accounts' | 'copy accounts' | 'copy users' | 'copy rules'> = {
  'add accounts': {
    about:
      'Has the operator give an account to each client that lacks one. A rehearsal adds one, which `accounts accepted` tries.',
    example: 'add accounts: replicas',
    instruction: () => [
      'Find the clients that connect without an account: scripts, monitoring and others whose address is in globalWhiteRemoteAddresses. Give each an account in the plain_acl.yml of every broker, and configure the client with its credentials. The new access control has no IP allow list that skips authentication.',
    ],
    before: (step) => applying({ online: areServed(step) }),
  },
  'copy accounts': {
    about: 'Copies the account files to the new release again.',
    example: 'copy accounts: replicas',
    instruction: () => [
      'The new release creates users from the files in its own conf folder, which lack these changes. Copy the account files again, and also one that -Drocketmq.acl.plain.file names. From now on, change no account until the last step.',
      { use: 'copy accounts' },
    ],
  },
  'copy users': {
    about: "Copies the users of the group's master to a running broker.",
    example: 'copy users: slaves',
    instruction: () => [
      'Copy the users that the broker lacks, such as those of your own metadata provider:',
      { run: ['mqadmin', 'copyUser', '-f', '{master.address}', '-t', '{address}'] },
      'Both brokers must list the same users. The output contains their passwords:',
      ...onBoth('listUser'),
    ],
    rules: [notRunning],
  },
  'copy rules': {
    about: 'Copies their rules likewise.',
    example: 'copy rules: slaves',
    instruction: () => [
      'Copy the rules:',
      { run: ['mqadmin', 'copyAcl', '-f', '{master.address}', '-t', '{address}'] },
      'Both brokers must list the same rules:',
      ...onBoth('listAcl'),
    ],
    rules: [notRunning],
  },
};
