import type { AclInfo } from '../../../client/user-calls.ts';
import { type AdminCommand, type AdminContext, given, optional } from '../../command.ts';
import { option, requiredOption } from '../../options.ts';
import { changeEverywhere, listed, whereOptions } from './where.ts';

/** Sends request 3006 to one broker, or to all brokers of a cluster. */
export const createAcl: AdminCommand = {
  name: 'createAcl',
  description: 'Create acl to cluster.',
  javaClass: 'CreateAclSubCommand',
  releases: ['new'],
  options: () => aclOptions('create'),
  run(context) {
    const acl = aclOf(context);
    return changeEverywhere(context, 'create acl', (address) => context.operator.createAcl(address, acl));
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
    return changeEverywhere(context, 'update acl', (address) => context.operator.updateAcl(address, acl));
  },
};

function aclOptions(verb: 'create' | 'update') {
  return [
    ...whereOptions(`${verb} acl to which cluster`, `${verb} acl to which broker`),
    requiredOption('s', 'subject', `the subject of acl to ${verb}.`),
    requiredOption('r', 'resources', `the resources of acl to ${verb}`),
    requiredOption('a', 'actions', `the actions of acl to ${verb}`),
    requiredOption('d', 'decision', `the decision of acl to ${verb}`),
    option('i', 'sourceIp', `the sourceIps of acl to ${verb}`),
  ];
}

/** One entry for each resource, with the same actions, addresses and decision. */
function aclOf(context: AdminContext): AclInfo {
  const sources = optional(context, 'i');
  const entries = listed(given(context, 'r')).map((resource) => ({
    resource,
    actions: listed(given(context, 'a')),
    sourceIps: sources === null ? null : listed(sources),
    decision: given(context, 'd'),
  }));
  return { subject: given(context, 's'), policies: [{ entries }] };
}
