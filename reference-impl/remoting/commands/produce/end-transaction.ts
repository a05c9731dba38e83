// END_TRANSACTION (37), producer -> broker, oneway from Apache's client. Commits or rolls back a half message.
//   request  ext producerGroup!, tranStateTableOffset! (queue offset of the half message), commitLogOffset!,
//                commitOrRollback! 0 unknown | 8 commit | 12 rollback, fromTransactionCheck, msgId! (UNIQ_KEY), transactionId?,
//                topic? and bname? (release 5)
//   response nothing; no response at all if commitOrRollback is 0
// Source: EndTransactionRequestHeader, 4.9.7 and 5.3.3.
import { RequestCode } from '../../codes.ts';
import { defineCommand } from '../../header.ts';

export const endTransaction = defineCommand({
  code: RequestCode.END_TRANSACTION,
  request: {
    topic: 'string',
    producerGroup: 'string',
    tranStateTableOffset: 'long',
    commitLogOffset: 'long',
    commitOrRollback: 'int',
    fromTransactionCheck: 'boolean',
    msgId: 'string',
    transactionId: 'string',
    bname: 'string',
  },
  response: {},
});
