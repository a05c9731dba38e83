import { type AdminCommand, requiredValue, optionalValue } from '../../command.ts';
import { option, requiredOption } from '../../options.ts';
import { changeOnSelectedBrokers, clusterOrBrokerOptions } from './broker-selection.ts';

/** Sends request 3008 to one broker, or to all brokers of a cluster. Without -r, deletes the subject's whole ACL. */
export const deleteAcl: AdminCommand = {
  name: 'deleteAcl',
  description: 'Delete acl from cluster.',
  javaClass: 'DeleteAclSubCommand',
  releases: ['new'],
  options: () => [
    ...clusterOrBrokerOptions('delete acl from which cluster', 'delete acl from which broker'),
    requiredOption('s', 'subject', 'the subject of acl to delete.'),
    option('r', 'resources', 'the resources of acl to delete'),
  ],
  run(context) {
    const subject = requiredValue(context, 's');
    const resource = optionalValue(context, 'r');
    return changeOnSelectedBrokers(context, 'delete acl', (address) =>
      context.operator.deleteAcl(address, subject, resource),
    );
  },
};
