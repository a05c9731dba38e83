// POLLING_INFO (200055, release 5): counts the suspended POP requests on a broker.
//   request  ext consumerGroup!, topic!, queueId! (-1: only the requests that were made for any queue)
//   response ext pollingNum!
// Source: PollingInfoRequestHeader, PollingInfoResponseHeader, 5.3.3.
import { RequestCode } from '../../codes.ts';
import { defineCommand } from '../../header.ts';

export const pollingInfo = defineCommand({
  code: RequestCode.POLLING_INFO,
  request: { consumerGroup: 'string', topic: 'string', queueId: 'int' },
  response: { pollingNum: 'int' },
});
