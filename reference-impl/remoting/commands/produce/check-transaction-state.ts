// CHECK_TRANSACTION_STATE (39), broker -> producer, oneway: asks for the outcome of a half message.
// The producer replies with END_TRANSACTION (37).
//   request  ext tranStateTableOffset! and commitLogOffset! (of the newest half record), msgId? and transactionId? (UNIQ_KEY),
//                offsetMsgId?, topic? (the half topic) and bname? (release 5);
//            body the half record, with its real topic and queue
// Source: CheckTransactionStateRequestHeader, 4.9.7 and 5.3.3.
import { RequestCode } from '../../codes.ts';
import { defineCommand } from '../../header.ts';

export const checkTransactionState = defineCommand({
  code: RequestCode.CHECK_TRANSACTION_STATE,
  request: {
    topic: 'string',
    tranStateTableOffset: 'long',
    commitLogOffset: 'long',
    msgId: 'string',
    transactionId: 'string',
    offsetMsgId: 'string',
    bname: 'string',
  },
  response: {},
});
