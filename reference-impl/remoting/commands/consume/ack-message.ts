// ACK_MESSAGE (200051), consumer -> broker: acknowledges a popped message. Release 5 only.
//   request  ext consumerGroup!, topic! (the retry topic for a redelivered message), queueId!, offset!,
//                extraInfo! (its receipt handle), bname?
//   response nothing
// Source: AckMessageRequestHeader, 5.3.3.
import { RequestCode } from '../../codes.ts';
import { defineCommand } from '../../header.ts';

export const ackMessage = defineCommand({
  code: RequestCode.ACK_MESSAGE,
  request: {
    consumerGroup: 'string',
    topic: 'string',
    queueId: 'int',
    extraInfo: 'string',
    offset: 'long',
    bname: 'string',
  },
  response: {},
});
