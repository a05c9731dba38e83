import { type AdminCommand, optionalValue } from '../../command.ts';
import { option } from '../../options.ts';
import { aclsText } from './tables.ts';
import { brokersToQuery, clusterOrBrokerOptions } from './broker-selection.ts';

/** Sends request 3009 to one broker, or to all masters of a cluster. */
export const getAcl: AdminCommand = {
  name: 'getAcl',
  description: 'Get acl from cluster.',
  javaClass: 'GetAclSubCommand',
  releases: ['new'],
  options: () => [
    ...clusterOrBrokerOptions('get acl for specified cluster', 'get acl for which broker'),
    option('s', 'subject', 'the subject of acl to get'),
  ],
  async run(context) {
    for (const address of await brokersToQuery(context)) {
      const acl = await context.operator.acl(address, optionalValue(context, 's') ?? '');
      if (acl !== null) context.print(aclsText([acl]));
    }
  },
};

/** Sends request 3010 to one broker, or to all masters of a cluster. */
export const listAcl: AdminCommand = {
  name: 'listAcl',
  description: 'List acl from cluster.',
  javaClass: 'ListAclSubCommand',
  releases: ['new'],
  options: () => [
    ...clusterOrBrokerOptions('list acl for specified cluster.', 'list acl for which broker.'),
    option('s', 'subject', 'the subject of acl to filter.'),
    option('r', 'resource', 'the resource of acl to filter.'),
  ],
  async run(context) {
    for (const address of await brokersToQuery(context)) {
      const acls = await context.operator.acls(address, optionalValue(context, 's'), optionalValue(context, 'r'));
      if (acls.length > 0) context.print(aclsText(acls));
    }
  },
};
