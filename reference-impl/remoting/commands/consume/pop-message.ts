// POP_MESSAGE (200050), consumer -> broker: fetches messages and hides them from the rest of the group for
// invisibleTime. Release 5 only.
//   request  ext consumerGroup!, topic!, queueId! (-1 any), maxMsgNums! (at most 32), invisibleTime! ms, pollTime! ms,
//                bornTime! ms, initMode! 0 from the first message | 1 from the last, expType?, exp?, order, attemptId?, bname?
//   response ext popTime!, invisibleTime!, reviveQid!, restNum!, startOffsetInfo, msgOffsetInfo, orderCountInfo (orderly only);
//            body records
//            startOffsetInfo  `<retry> <queueId> <startOffset>` joined by `;`      retry 0 topic | 1, 2 retry topic
//            msgOffsetInfo    `<retry> <queueId> <offset>,<offset>` joined by `;`
// Source: PopMessageRequestHeader and PopMessageResponseHeader, 5.3.3.
import { RequestCode } from '../../codes.ts';
import { defineCommand } from '../../header.ts';

export const popMessage = defineCommand({
  code: RequestCode.POP_MESSAGE,
  request: {
    consumerGroup: 'string',
    topic: 'string',
    queueId: 'int',
    maxMsgNums: 'int',
    invisibleTime: 'long',
    pollTime: 'long',
    bornTime: 'long',
    initMode: 'int',
    expType: 'string',
    exp: 'string',
    order: 'boolean',
    attemptId: 'string',
    bname: 'string',
  },
  response: {
    popTime: 'long',
    invisibleTime: 'long',
    reviveQid: 'int',
    restNum: 'long',
    startOffsetInfo: 'string',
    msgOffsetInfo: 'string',
    orderCountInfo: 'string',
  },
});
