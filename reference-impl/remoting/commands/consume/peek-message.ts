// PEEK_MESSAGE (200052, release 5): returns the messages that a POP would deliver next, without popping them.
//   request  ext consumerGroup!, topic!, queueId! (-1: any), maxMsgNums!
//   response ext restNum!; popTime, invisibleTime, reviveQid are 0     body whole records back to back
// Source: PeekMessageRequestHeader, PopMessageResponseHeader, 5.3.3.
import { RequestCode } from '../../codes.ts';
import { defineCommand } from '../../header.ts';

export const peekMessage = defineCommand({
  code: RequestCode.PEEK_MESSAGE,
  request: { consumerGroup: 'string', topic: 'string', queueId: 'int', maxMsgNums: 'int' },
  response: { popTime: 'long', invisibleTime: 'long', reviveQid: 'int', restNum: 'long' },
});
