// PUSH_REPLY_MESSAGE_TO_CLIENT (326), broker -> producer that waits for a reply. The body is the reply's body.
//   request  ext producerGroup! (of the replier), topic!, defaultTopic!, defaultTopicQueueNums!, queueId!, sysFlag!, bornTimestamp!,
//                flag!, properties?, reconsumeTimes?, unitMode?, bornHost!, storeHost! (ip:port), storeTimestamp!
//   response code 0, or 1 `process reply message fail`
// Source: ReplyMessageRequestHeader, 4.9.7 and 5.3.3.
import { RequestCode } from '../../codes.ts';
import { defineCommand } from '../../header.ts';

export const pushReplyMessageToClient = defineCommand({
  code: RequestCode.PUSH_REPLY_MESSAGE_TO_CLIENT,
  request: {
    producerGroup: 'string',
    topic: 'string',
    defaultTopic: 'string',
    defaultTopicQueueNums: 'int',
    queueId: 'int',
    sysFlag: 'int',
    bornTimestamp: 'long',
    flag: 'int',
    properties: 'string',
    reconsumeTimes: 'int',
    unitMode: 'boolean',
    bornHost: 'string',
    storeHost: 'string',
    storeTimestamp: 'long',
  },
  response: {},
});
