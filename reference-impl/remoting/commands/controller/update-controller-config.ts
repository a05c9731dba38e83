// UPDATE_CONTROLLER_CONFIG (1009), tools -> each controller.
//   request  body properties text
//   response nothing; code 16 if any key is in configBlackList
import { RequestCode } from '../../codes.ts';
import { defineCommand } from '../../header.ts';

export const updateControllerConfig = defineCommand({
  code: RequestCode.UPDATE_CONTROLLER_CONFIG,
  request: {},
  response: {},
});
