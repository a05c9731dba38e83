// QUERY_TOPICS_BY_CONSUMER (343), tools -> broker. Release 5 only.
//   request  ext group!
//   response body {"brokerAddr":"ip:port","topicList":[...]}    topics that the group has offsets in
// Source: QueryTopicsByConsumerRequestHeader, 5.3.3.
import { RequestCode } from '../../codes.ts';
import { defineCommand } from '../../header.ts';

export const queryTopicsByConsumer = defineCommand({
  code: RequestCode.QUERY_TOPICS_BY_CONSUMER,
  request: { group: 'string' },
  response: {},
});
