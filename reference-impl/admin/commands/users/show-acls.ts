import { type AdminCommand, optionValueOrNull } from '../../command.ts';
import { valueOption } from '../../options.ts';
import { formatAclTable } from './tables.ts';
import { brokersToQuery, clusterOrBrokerOptions } from './broker-selection.ts';

/** Prints a subject's ACL (request 3009) from one broker, or from all masters of a cluster. */
export const getAcl: AdminCommand = {
  name: 'getAcl',
  description: 'Get acl from cluster.',
  javaClass: 'GetAclSubCommand',
  releases: ['new'],
  options: () => [
    ...clusterOrBrokerOptions('get acl for specified cluster', 'get acl for which broker'),
    valueOption('s', 'subject', 'the subject of acl to get'),
  ],
  async run(context) {
    for (const address of await brokersToQuery(context)) {
      const acl = await context.operator.acl(address, optionValueOrNull(context, 's') ?? '');
      if (acl !== null) context.print(formatAclTable([acl]));
    }
  },
};

/** Lists the ACLs (request 3010) of one broker, or of all masters of a cluster. */
export const listAcl: AdminCommand = {
  name: 'listAcl',
  description: 'List acl from cluster.',
  javaClass: 'ListAclSubCommand',
  releases: ['new'],
  options: () => [
    ...clusterOrBrokerOptions('list acl for specified cluster.', 'list acl for which broker.'),
    valueOption('s', 'subject', 'the subject of acl to filter.'),
    valueOption('r', 'resource', 'the resource of acl to filter.'),
  ],
  async run(context) {
    for (const address of await brokersToQuery(context)) {
      const acls = await context.operator.acls(
        address,
        optionValueOrNull(context, 's'),
        optionValueOrNull(context, 'r'),
      );
      if (acls.length > 0) context.print(formatAclTable(acls));
    }
  },
};
