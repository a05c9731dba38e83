import { type AdminCommand, optionalValue } from '../../command.ts';
import { option } from '../../options.ts';
import { usersText } from './tables.ts';
import { brokersToQuery, clusterOrBrokerOptions } from './broker-selection.ts';

/** Sends request 3004 to one broker, or to a cluster's masters until one has the user. */
export const getUser: AdminCommand = {
  name: 'getUser',
  description: 'Get user from cluster.',
  javaClass: 'GetUserSubCommand',
  releases: ['new'],
  options: () => [
    ...clusterOrBrokerOptions('get user for specified cluster', 'get user for which broker'),
    option('u', 'username', 'the username of user to get'),
  ],
  async run(context) {
    for (const address of await brokersToQuery(context)) {
      const user = await context.operator.user(address, optionalValue(context, 'u') ?? '');
      if (user !== null) return context.print(usersText([user]));
    }
  },
};

/** Sends request 3005 to one broker, or to a cluster's masters until one has users. */
export const listUser: AdminCommand = {
  name: 'listUser',
  description: 'List user from cluster.',
  javaClass: 'ListUserSubCommand',
  releases: ['new'],
  options: () => [
    ...clusterOrBrokerOptions('list user for specified cluster', 'list user for which broker'),
    option('f', 'filter', 'the filter to list users'),
  ],
  async run(context) {
    for (const address of await brokersToQuery(context)) {
      const users = await context.operator.users(address, optionalValue(context, 'f'));
      if (users.length === 0) continue;
      context.print(usersText(users));
      if (optionalValue(context, 'c') !== null) context.print(`get user from ${address} success.\n`);
      return;
    }
  },
};
