import type { UserInfo } from '../../../client/user-calls.ts';
import { type AdminCommand, type AdminContext, requiredOptionValue, optionValueOrNull } from '../../command.ts';
import { valueOption, requiredOption } from '../../options.ts';
import { changeOnSelectedBrokers, clusterOrBrokerOptions } from './broker-selection.ts';

/** Creates a user (request 3001) on one broker, or on all brokers of a cluster. */
export const createUser: AdminCommand = {
  name: 'createUser',
  description: 'Create user to cluster.',
  javaClass: 'CreateUserSubCommand',
  releases: ['new'],
  options: () => [
    ...clusterOrBrokerOptions('create user to which cluster', 'create user to which broker'),
    requiredOption('u', 'username', 'the username of user to create.'),
    requiredOption('p', 'password', 'the password of user to create'),
    valueOption('t', 'userType', 'the userType of user to create'),
  ],
  run(context) {
    const user = userOf(context);
    return changeOnSelectedBrokers(context, 'create user', (address) => context.operator.createUser(address, user));
  },
};

/** Changes one field of a user (request 3002) on one broker, or on all brokers of a cluster. */
export const updateUser: AdminCommand = {
  name: 'updateUser',
  description: 'Update user to cluster.',
  javaClass: 'UpdateUserSubCommand',
  releases: ['new'],
  options: () => [
    ...clusterOrBrokerOptions('update user to which cluster', 'update user to which broker'),
    requiredOption('u', 'username', 'the username of user to update.'),
    { ...valueOption('p', 'password', 'the password of user to update'), group: 'what' },
    { ...valueOption('t', 'userType', 'the userType of user to update'), group: 'what' },
    { ...valueOption('s', 'userStatus', 'the userStatus of user to update'), group: 'what' },
  ],
  run(context) {
    const user = userOf(context);
    return changeOnSelectedBrokers(context, 'update user', (address) => context.operator.updateUser(address, user));
  },
};

function userOf(context: AdminContext): UserInfo {
  return {
    username: requiredOptionValue(context, 'u'),
    password: optionValueOrNull(context, 'p'),
    userType: optionValueOrNull(context, 't'),
    userStatus: optionValueOrNull(context, 's'),
  };
}
