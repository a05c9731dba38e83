// NOTIFY_MIN_BROKER_ID_CHANGE (905, release 5), NameServer -> brokers, oneway.
//   request  ext minBrokerId minBrokerAddr offlineBrokerAddr (if one left) haBrokerAddr (if one joined); brokerName is never set
// Source: NotifyMinBrokerIdChangeRequestHeader, 5.3.3.
import { RequestCode } from '../../codes.ts';
import { defineCommand } from '../../header.ts';

export const notifyMinBrokerIdChange = defineCommand({
  code: RequestCode.NOTIFY_MIN_BROKER_ID_CHANGE,
  request: {
    minBrokerId: 'long',
    brokerName: 'string',
    minBrokerAddr: 'string',
    offlineBrokerAddr: 'string',
    haBrokerAddr: 'string',
  },
  response: {},
});
