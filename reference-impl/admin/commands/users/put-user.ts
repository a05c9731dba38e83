import type { UserInfo } from '../../../client/user-calls.ts';
import { type AdminCommand, type AdminContext, requiredValue, optionalValue } from '../../command.ts';
import { option, requiredOption } from '../../options.ts';
import { changeOnSelectedBrokers, clusterOrBrokerOptions } from './broker-selection.ts';

/** Sends request 3001 to one broker, or to all brokers of a cluster. */
export const createUser: AdminCommand = {
  name: 'createUser',
  description: 'Create user to cluster.',
  javaClass: 'CreateUserSubCommand',
  releases: ['new'],
  options: () => [
    ...clusterOrBrokerOptions('create user to which cluster', 'create user to which broker'),
    requiredOption('u', 'username', 'the username of user to create.'),
    requiredOption('p', 'password', 'the password of user to create'),
    option('t', 'userType', 'the userType of user to create'),
  ],
  run(context) {
    const user = userOf(context);
    return changeOnSelectedBrokers(context, 'create user', (address) => context.operator.createUser(address, user));
  },
};

/** Sends request 3002 to one broker, or to all brokers of a cluster. Changes one field per call. */
export const updateUser: AdminCommand = {
  name: 'updateUser',
  description: 'Update user to cluster.',
  javaClass: 'UpdateUserSubCommand',
  releases: ['new'],
  options: () => [
    ...clusterOrBrokerOptions('update user to which cluster', 'update user to which broker'),
    requiredOption('u', 'username', 'the username of user to update.'),
    { ...option('p', 'password', 'the password of user to update'), group: 'what' },
    { ...option('t', 'userType', 'the userType of user to update'), group: 'what' },
    { ...option('s', 'userStatus', 'the userStatus of user to update'), group: 'what' },
  ],
  run(context) {
    const user = userOf(context);
    return changeOnSelectedBrokers(context, 'update user', (address) => context.operator.updateUser(address, user));
  },
};

function userOf(context: AdminContext): UserInfo {
  return {
    username: requiredValue(context, 'u'),
    password: optionalValue(context, 'p'),
    userType: optionalValue(context, 't'),
    userStatus: optionalValue(context, 's'),
  };
}
