import { SwitchlabError } from '../../base/errors.ts';
import { TOOLS_CONSUMER } from '../../client/pull.ts';
import { brokerAddressInRoute } from '../../client/queues.ts';
import { type AdminCommand, requiredOptionValue, integerOptionValue } from '../command.ts';
import { printMessage } from '../message-text.ts';
import { valueOption, requiredOption } from '../options.ts';

/** Pulls one message from the master. Prints nothing if there is none at the offset. */
export const queryMsgByOffset: AdminCommand = {
  name: 'queryMsgByOffset',
  description: 'Query Message by offset.',
  javaClass: 'QueryMsgByOffsetSubCommand',
  releases: ['old', 'new'],
  options: (release) => [
    requiredOption('t', 'topic', 'topic name'),
    requiredOption('b', 'brokerName', 'Broker Name'),
    requiredOption('i', 'queueId', 'Queue Id'),
    requiredOption('o', 'offset', 'Queue Offset'),
    ...(release === 'new' ? [valueOption('f', 'bodyFormat', 'print message body by the specified format')] : []),
  ],
  notBuilt: ['f'],
  async run(context) {
    const topic = requiredOptionValue(context, 't');
    const brokerName = requiredOptionValue(context, 'b');
    const address = brokerAddressInRoute(await context.operator.topicRoute(topic), brokerName, 0);
    if (address === null) throw new SwitchlabError('CONSUMER_NO_BROKER', `The broker[${brokerName}] not exist`);
    const { messages, minOffset, maxOffset } = await context.operator.pull(address, {
      consumerGroup: TOOLS_CONSUMER,
      topic,
      queueId: integerOptionValue(context, 'i'),
      queueOffset: integerOptionValue(context, 'o'),
      maxMsgNums: 1,
      suspendTimeoutMillis: 0,
    });
    const [message] = messages;
    if (message !== undefined) {
      await printMessage(context, message, { MIN_OFFSET: minOffset, MAX_OFFSET: maxOffset });
    }
  },
};
