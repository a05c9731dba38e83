// GET_TOPIC_CONFIG (351, release 5), tools -> broker.
//   request  ext topic!
//   response body TopicConfig (JSON); code 17 for an unknown topic
// Source: GetTopicConfigRequestHeader, 5.3.3.
import { RequestCode } from '../../codes.ts';
import { defineCommand } from '../../header.ts';

export const getTopicConfig = defineCommand({
  code: RequestCode.GET_TOPIC_CONFIG,
  request: { topic: 'string' },
  response: {},
});
