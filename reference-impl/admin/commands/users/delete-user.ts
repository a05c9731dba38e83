import { type AdminCommand, requiredValue } from '../../command.ts';
import { requiredOption } from '../../options.ts';
import { changeOnSelectedBrokers, clusterOrBrokerOptions } from './broker-selection.ts';

/** Sends request 3003 to one broker, or to all brokers of a cluster. The user's ACL is deleted too. */
export const deleteUser: AdminCommand = {
  name: 'deleteUser',
  description: 'Delete user from cluster.',
  javaClass: 'DeleteUserSubCommand',
  releases: ['new'],
  options: () => [
    ...clusterOrBrokerOptions('delete acl from which cluster', 'delete user from which broker'),
    requiredOption('u', 'username', 'the username of user to delete.'),
  ],
  run(context) {
    const username = requiredValue(context, 'u');
    return changeOnSelectedBrokers(context, 'delete user', (address) => context.operator.deleteUser(address, username));
  },
};
