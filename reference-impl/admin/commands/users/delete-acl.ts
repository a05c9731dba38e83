import { type AdminCommand, requiredOptionValue, optionValueOrNull } from '../../command.ts';
import { valueOption, requiredOption } from '../../options.ts';
import { changeOnSelectedBrokers, clusterOrBrokerOptions } from './broker-selection.ts';

/**
 * Deletes ACL entries (request 3008) on one broker, or on all brokers of a cluster. Without -r, it deletes the
 * subject's whole ACL.
 */
export const deleteAcl: AdminCommand = {
  name: 'deleteAcl',
  description: 'Delete acl from cluster.',
  javaClass: 'DeleteAclSubCommand',
  releases: ['new'],
  options: () => [
    ...clusterOrBrokerOptions('delete acl from which cluster', 'delete acl from which broker'),
    requiredOption('s', 'subject', 'the subject of acl to delete.'),
    valueOption('r', 'resources', 'the resources of acl to delete'),
  ],
  run(context) {
    const subject = requiredOptionValue(context, 's');
    const resource = optionValueOrNull(context, 'r');
    return changeOnSelectedBrokers(context, 'delete acl', (address) =>
      context.operator.deleteAcl(address, subject, resource),
    );
  },
};
