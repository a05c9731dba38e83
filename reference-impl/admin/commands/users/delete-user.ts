import { type AdminCommand, requiredOptionValue } from '../../command.ts';
import { requiredOption } from '../../options.ts';
import { changeOnSelectedBrokers, clusterOrBrokerOptions } from './broker-selection.ts';

/** Deletes a user (request 3003) on one broker, or on all brokers of a cluster. The user's ACL is deleted too. */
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
    const username = requiredOptionValue(context, 'u');
    return changeOnSelectedBrokers(context, 'delete user', (address) => context.operator.deleteUser(address, username));
  },
};
