// NOTIFICATION (200054, release 5): long poll that returns when a POP would find a message, or after pollTime.
//   request  ext consumerGroup!, topic!, queueId! (-1: any), pollTime! ms, bornTime! ms, order?, attemptId?, expType?, exp?
//   response ext hasMsg!, pollingFull!
// Source: NotificationRequestHeader, NotificationResponseHeader, 5.3.3.
import { RequestCode } from '../../codes.ts';
import { defineCommand } from '../../header.ts';

export const popNotification = defineCommand({
  code: RequestCode.NOTIFICATION,
  request: {
    consumerGroup: 'string',
    topic: 'string',
    queueId: 'int',
    pollTime: 'long',
    bornTime: 'long',
    order: 'boolean',
    attemptId: 'string',
    expType: 'string',
    exp: 'string',
  },
  response: { hasMsg: 'boolean', pollingFull: 'boolean' },
});
