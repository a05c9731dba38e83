// CHANGE_MESSAGE_INVISIBLETIME (200053), consumer -> broker: restarts a popped message's invisible time. Release 5
// only.
//   request  ext as ACK_MESSAGE, and invisibleTime! ms
//   response ext popTime!, invisibleTime!, reviveQid!: the parts of the new receipt handle
// Source: ChangeInvisibleTimeRequestHeader and ChangeInvisibleTimeResponseHeader, 5.3.3.
import { RequestCode } from '../../codes.ts';
import { defineCommand } from '../../header.ts';

export const changeMessageInvisibleTime = defineCommand({
  code: RequestCode.CHANGE_MESSAGE_INVISIBLETIME,
  request: {
    consumerGroup: 'string',
    topic: 'string',
    queueId: 'int',
    extraInfo: 'string',
    offset: 'long',
    invisibleTime: 'long',
    bname: 'string',
  },
  response: { popTime: 'long', invisibleTime: 'long', reviveQid: 'int' },
});
