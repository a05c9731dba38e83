import { type AdminCommand, optionValueOrNull } from '../../command.ts';
import { valueOption } from '../../options.ts';
import { formatUserTable } from './tables.ts';
import { brokersToQuery, clusterOrBrokerOptions } from './broker-selection.ts';

/** Prints a user (request 3004). It asks one broker, or each master of a cluster in turn until it finds the user. */
export const getUser: AdminCommand = {
  name: 'getUser',
  description: 'Get user from cluster.',
  javaClass: 'GetUserSubCommand',
  releases: ['new'],
  options: () => [
    ...clusterOrBrokerOptions('get user for specified cluster', 'get user for which broker'),
    valueOption('u', 'username', 'the username of user to get'),
  ],
  async run(context) {
    for (const address of await brokersToQuery(context)) {
      const user = await context.operator.user(address, optionValueOrNull(context, 'u') ?? '');
      if (user !== null) return context.print(formatUserTable([user]));
    }
  },
};

/**
 * Lists the users (request 3005). It asks one broker, or each master of a cluster in turn until a master returns any
 * users.
 */
export const listUser: AdminCommand = {
  name: 'listUser',
  description: 'List user from cluster.',
  javaClass: 'ListUserSubCommand',
  releases: ['new'],
  options: () => [
    ...clusterOrBrokerOptions('list user for specified cluster', 'list user for which broker'),
    valueOption('f', 'filter', 'the filter to list users'),
  ],
  async run(context) {
    for (const address of await brokersToQuery(context)) {
      const users = await context.operator.users(address, optionValueOrNull(context, 'f'));
      if (users.length === 0) continue;
      context.print(formatUserTable(users));
      if (optionValueOrNull(context, 'c') !== null) context.print(`get user from ${address} success.\n`);
      return;
    }
  },
};
