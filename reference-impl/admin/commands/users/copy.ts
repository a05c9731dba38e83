import { type AdminCommand, requiredOptionValue, optionValueOrNull } from '../../command.ts';
import { valueOption, requiredOption } from '../../options.ts';
import { splitCommaList } from './broker-selection.ts';

/** Reads users from one broker (request 3004 or 3005), and creates or updates them on another (3001 or 3002). */
export const copyUser: AdminCommand = {
  name: 'copyUser',
  description: 'Copy user to cluster.',
  javaClass: 'CopyUsersSubCommand',
  releases: ['new'],
  options: () => [
    requiredOption('f', 'fromBroker', 'the source broker that the users copy from'),
    requiredOption('t', 'toBroker', 'the target broker that the users copy to'),
    valueOption('u', 'usernames', 'the username list of user to copy.'),
  ],
  async run(context) {
    const { operator, print } = context;
    const from = requiredOptionValue(context, 'f');
    const to = requiredOptionValue(context, 't');
    const names = splitCommaList(optionValueOrNull(context, 'u') ?? '');
    const users = await (names.length === 0
      ? operator.users(from)
      : Promise.all(names.map((name) => operator.user(from, name))));
    for (const user of users) {
      if (user === null) continue;
      if ((await operator.user(to, user.username)) === null) await operator.createUser(to, user);
      else await operator.updateUser(to, user);
      print(`copy user of ${user.username} from ${from} to ${to} success.\n`);
    }
  },
};

/**
 * Reads ACLs from one broker (request 3009 or 3010) and writes them to another (3006 or 3007), where the users must
 * exist.
 */
export const copyAcl: AdminCommand = {
  name: 'copyAcl',
  description: 'Copy acl to cluster.',
  javaClass: 'CopyAclsSubCommand',
  releases: ['new'],
  options: () => [
    requiredOption('f', 'fromBroker', 'the source broker that the acls copy from'),
    requiredOption('t', 'toBroker', 'the target broker that the acls copy to'),
    valueOption('s', 'subjects', 'the subject list of acl to copy.'),
  ],
  async run(context) {
    const { operator, print } = context;
    const from = requiredOptionValue(context, 'f');
    const to = requiredOptionValue(context, 't');
    const subjects = splitCommaList(optionValueOrNull(context, 's') ?? '');
    const acls = await (subjects.length === 0
      ? operator.acls(from)
      : Promise.all(subjects.map((subject) => operator.acl(from, subject))));
    for (const acl of acls) {
      if (acl === null) continue;
      if ((await operator.acl(to, acl.subject)) === null) await operator.createAcl(to, acl);
      else await operator.updateAcl(to, acl);
      print(`copy acl of ${acl.subject} from ${from} to ${to} success.\n`);
    }
  },
};
