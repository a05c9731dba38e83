import { SwitchlabError } from '../../base/errors.ts';
import { brokerAddressInRoute, type MessageQueue, writableQueues } from '../../client/queues.ts';
import { refusalCode } from '../../client/refused.ts';
import { ResponseCode } from '../../remoting/codes.ts';
import type { TopicRouteData } from '../../remoting/commands/namesrv/get-routeinfo-by-topic.ts';
import { padCell } from '../columns.ts';
import {
  type AdminCommand,
  type AdminContext,
  requiredOptionValue,
  integerOptionValue,
  optionValueOrNull,
} from '../command.ts';
import { ToolFailure } from '../failure.ts';
import { valueOption, requiredOption } from '../options.ts';

/**
 * Sends a message (request 310) to the queue given by -b and -i, or to a random queue. It makes one attempt, whereas
 * Apache's mqadmin makes three if -i is not given.
 */
export const sendMessage: AdminCommand = {
  name: 'sendMessage',
  description: 'Send a message.',
  javaClass: 'SendMessageCommand',
  releases: ['old', 'new'],
  notBuilt: ['m'],
  options: () => [
    requiredOption('t', 'topic', 'Topic name'),
    requiredOption('p', 'body', 'UTF-8 string format of the message body'),
    valueOption('k', 'key', 'Message keys'),
    valueOption('c', 'tags', 'Message tags'),
    valueOption('b', 'broker', 'Send message to target broker'),
    valueOption('i', 'qid', 'Send message to target queue'),
    valueOption('m', 'msgTraceEnable', 'Message Trace Enable, Default: false'),
  ],
  async run(context) {
    const { operator, print, nowMs } = context;
    if (context.options.has('i') && !context.options.has('b')) {
      return print('Broker name must be set if the queue is chosen!');
    }
    const topic = requiredOptionValue(context, 't');
    const route = await routeFor(context, topic);
    const queue = chosenQueue(context, topic) ?? anyQueue(topic, route);
    const address = brokerAddressInRoute(route, queue.brokerName, 0);
    if (address === null) throw new SwitchlabError('CONSUMER_NO_BROKER', `The broker[${queue.brokerName}] not exist`);
    const message = {
      body: Buffer.from(requiredOptionValue(context, 'p')),
      keys: optionValueOrNull(context, 'k') ?? undefined,
      tags: optionValueOrNull(context, 'c') ?? undefined,
    };
    // Like Apache's mqadmin, use the current time as the producer group.
    const { outcome, msgId } = await operator.send(address, String(nowMs), queue, message);
    if (outcome.kind === 'refused' || outcome.kind === 'unknown') {
      throw new ToolFailure(outcome.code ?? ResponseCode.SYSTEM_ERROR, outcome.remark ?? '');
    }
    print(sendRow('#Broker Name', '#QID', '#Send Result', '#MsgId'));
    print(sendRow(queue.brokerName, outcome.queueId, outcome.kind, msgId));
  },
};

/** Returns the topic's route, or else that of TBW102, whose brokers create topics automatically. */
async function routeFor({ operator }: AdminContext, topic: string): Promise<TopicRouteData> {
  try {
    return await operator.topicRoute(topic);
  } catch (thrown) {
    if (refusalCode(thrown) !== ResponseCode.TOPIC_NOT_EXIST) throw thrown;
    return operator.topicRoute('TBW102');
  }
}

function chosenQueue(context: AdminContext, topic: string): MessageQueue | null {
  const brokerName = optionValueOrNull(context, 'b');
  const isGiven = brokerName !== null && optionValueOrNull(context, 'i') !== null;
  return isGiven ? { topic, brokerName, queueId: integerOptionValue(context, 'i') } : null;
}

function anyQueue(topic: string, route: TopicRouteData): MessageQueue {
  const queues = writableQueues(topic, route);
  const queue = queues[Math.floor(Math.random() * queues.length)];
  if (queue === undefined) throw new ToolFailure(ResponseCode.TOPIC_NOT_EXIST, `No route info of this topic: ${topic}`);
  return queue;
}

function sendRow(brokerName: string, queueId: string | number, result: string, msgId: string): string {
  return `${padCell(brokerName, -32)}  ${padCell(queueId, -4)}  ${padCell(result, -20)}    ${msgId}\n`;
}
