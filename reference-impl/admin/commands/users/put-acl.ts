import type { AclInfo } from '../../../client/user-calls.ts';
import { type AdminCommand, type AdminContext, requiredValue, optionalValue } from '../../command.ts';
import { option, requiredOption } from '../../options.ts';
import { changeOnSelectedBrokers, splitCommaList, clusterOrBrokerOptions } from './broker-selection.ts';

/** Sends request 3006 to one broker, or to all brokers of a cluster. */
export const createAcl: AdminCommand = {
  name: 'createAcl',
  description: 'Create acl to cluster.',
  javaClass: 'CreateAclSubCommand',
  releases: ['new'],
  options: () => aclOptions('create'),
  run(context) {
    const acl = aclOf(context);
    return changeOnSelectedBrokers(context, 'create acl', (address) => context.operator.createAcl(address, acl));
  },
};

/** Sends request 3007 to one broker, or to all brokers of a cluster. */
export const updateAcl: AdminCommand = {
  name: 'updateAcl',
  description: 'Update acl to cluster.',
  javaClass: 'UpdateAclSubCommand',
  releases: ['new'],
  options: () => aclOptions('update'),
  run(context) {
    const acl = aclOf(context);
    return changeOnSelectedBrokers(context, 'update acl', (address) => context.operator.updateAcl(address, acl));
  },
};

function aclOptions(verb: 'create' | 'update') {
  return [
    ...clusterOrBrokerOptions(`${verb} acl to which cluster`, `${verb} acl to which broker`),
    requiredOption('s', 'subject', `the subject of acl to ${verb}.`),
    requiredOption('r', 'resources', `the resources of acl to ${verb}`),
    requiredOption('a', 'actions', `the actions of acl to ${verb}`),
    requiredOption('d', 'decision', `the decision of acl to ${verb}`),
    option('i', 'sourceIp', `the sourceIps of acl to ${verb}`),
  ];
}

function aclOf(context: AdminContext): AclInfo {
  const sources = optionalValue(context, 'i');
  const entries = splitCommaList(requiredValue(context, 'r')).map((resource) => ({
    resource,
    actions: splitCommaList(requiredValue(context, 'a')),
    sourceIps: sources === null ? null : splitCommaList(sources),
    decision: requiredValue(context, 'd'),
  }));
  return { subject: requiredValue(context, 's'), policies: [{ entries }] };
}
