// UPDATE_AND_GET_GROUP_FORBIDDEN (353, release 5), tools -> broker.
//   request  ext group!, topic!, readable? (if omitted, the request only reads the setting)
//   response body {"group","readable","topic"}
// Source: UpdateGroupForbiddenRequestHeader, GroupForbidden, 5.3.3.
import { RequestCode } from '../../codes.ts';
import { defineCommand } from '../../header.ts';

export const updateAndGetGroupForbidden = defineCommand({
  code: RequestCode.UPDATE_AND_GET_GROUP_FORBIDDEN,
  request: { group: 'string', topic: 'string', readable: 'boolean' },
  response: {},
});
