import type { AclInfo } from '../../../client/user-calls.ts';
import { type AdminCommand, type AdminContext, requiredOptionValue, optionValueOrNull } from '../../command.ts';
import { valueOption, requiredOption } from '../../options.ts';
import { changeOnSelectedBrokers, splitCommaList, clusterOrBrokerOptions } from './broker-selection.ts';

/** Creates an ACL (request 3006) on one broker, or on all brokers of a cluster. */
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

/** Updates an ACL (request 3007) on one broker, or on all brokers of a cluster. */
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
    valueOption('i', 'sourceIp', `the sourceIps of acl to ${verb}`),
  ];
}

function aclOf(context: AdminContext): AclInfo {
  const sources = optionValueOrNull(context, 'i');
  const entries = splitCommaList(requiredOptionValue(context, 'r')).map((resource) => ({
    resource,
    actions: splitCommaList(requiredOptionValue(context, 'a')),
    sourceIps: sources === null ? null : splitCommaList(sources),
    decision: requiredOptionValue(context, 'd'),
  }));
  return { subject: requiredOptionValue(context, 's'), policies: [{ entries }] };
}
