// GET_SUBSCRIPTIONGROUP_CONFIG (352, release 5), tools -> broker.
//   request  ext group!
//   response body SubscriptionGroupConfig (JSON); code 26 for an unknown group
// Source: GetSubscriptionGroupConfigRequestHeader, 5.3.3.
import { RequestCode } from '../../codes.ts';
import { defineCommand } from '../../header.ts';

export const getSubscriptionGroupConfig = defineCommand({
  code: RequestCode.GET_SUBSCRIPTIONGROUP_CONFIG,
  request: { group: 'string' },
  response: {},
});
