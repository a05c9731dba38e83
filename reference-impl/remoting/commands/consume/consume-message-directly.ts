// CONSUME_MESSAGE_DIRECTLY (309), tools -> broker -> consumer. The broker adds the message as body.
//   request  ext consumerGroup!, clientId?, msgId?, brokerName?; release 5: topic?, topicSysFlag?, groupSysFlag?
//   response body JSON ConsumeMessageDirectlyResult
// Source: ConsumeMessageDirectlyResultRequestHeader, 4.9.7 and 5.3.3.
import { RequestCode } from '../../codes.ts';
import { defineCommand } from '../../header.ts';

export const consumeMessageDirectly = defineCommand({
  code: RequestCode.CONSUME_MESSAGE_DIRECTLY,
  request: {
    consumerGroup: 'string',
    clientId: 'string',
    msgId: 'string',
    brokerName: 'string',
    topic: 'string',
    topicSysFlag: 'int',
    groupSysFlag: 'int',
  },
  response: {},
});
