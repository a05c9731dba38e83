// CLONE_GROUP_OFFSET (314), tools -> broker: copies one consumer group's offsets to another.
//   request  ext srcGroup!, destGroup!, topic? (default: all topics of the group), offline
//   response nothing
// Source: CloneGroupOffsetRequestHeader, 4.9.7 and 5.3.3.
import { RequestCode } from '../../codes.ts';
import { defineCommand } from '../../header.ts';

export const cloneGroupOffset = defineCommand({
  code: RequestCode.CLONE_GROUP_OFFSET,
  request: { srcGroup: 'string', destGroup: 'string', topic: 'string', offline: 'boolean' },
  response: {},
});
