import { type AdminCommand, requiredOptionValue } from '../command.ts';
import { printMessage } from '../message-text.ts';
import { valueOption, requiredOption } from '../options.ts';

/**
 * Fetches a message (request 33) from the broker whose address is encoded in the message id. The resend options are not
 * implemented.
 */
export const queryMsgById: AdminCommand = {
  name: 'queryMsgById',
  description: 'Query Message by Id.',
  javaClass: 'QueryMsgByIdSubCommand',
  releases: ['old', 'new'],
  options: (release) => [
    ...(release === 'new' ? [requiredOption('t', 'topic', 'topic name')] : []),
    requiredOption('i', 'msgId', 'Message Id'),
    valueOption('g', 'consumerGroup', 'consumer group name'),
    valueOption('d', 'clientId', "The consumer's client id"),
    valueOption('s', 'sendMessage', 'resend message'),
    valueOption('u', 'unitName', 'unit name'),
    ...(release === 'new'
      ? [
          valueOption('f', 'bodyFormat', 'print message body by the specified format'),
          valueOption('c', 'cluster', 'Cluster name or lmq parent topic, lmq is used to find the route.'),
        ]
      : []),
  ],
  notBuilt: ['g', 'd', 's', 'u', 'f', 'c'],
  async run(context) {
    for (const id of requiredOptionValue(context, 'i').split(',')) {
      await printMessage(context, await context.operator.viewMessage(id.trim()));
    }
  },
};
