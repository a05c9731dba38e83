// RECALL_MESSAGE (370), client -> broker: cancels a timer message that is not due yet. Release 5 only.
//   request  ext producerGroup?, topic!, recallHandle! (from the send response), bname?
//   response ext msgId! (UNIQ_KEY of the message)
// Source: RecallMessageRequestHeader and RecallMessageResponseHeader, 5.3.3.
import { RequestCode } from '../../codes.ts';
import { defineCommand } from '../../header.ts';

export const recallMessage = defineCommand({
  code: RequestCode.RECALL_MESSAGE,
  request: { producerGroup: 'string', topic: 'string', recallHandle: 'string', bname: 'string' },
  response: { msgId: 'string' },
});
