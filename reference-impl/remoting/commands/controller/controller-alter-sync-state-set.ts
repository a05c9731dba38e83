// CONTROLLER_ALTER_SYNC_STATE_SET (1001), master broker -> controller leader.
//   request  ext brokerName!, masterBrokerId!, masterEpoch!, invokeTime? ms   body SyncStateSet, with the current epoch
//                renewsEpoch? (a Switchlab extension: accept an unchanged set, whose new epoch voids earlier proposals)
//   response ext newSyncStateSetEpoch! (0 on rejection)                      body the new set and its epoch
// Source: AlterSyncStateSetRequestHeader, AlterSyncStateSetResponseHeader, 5.3.3.
import { RequestCode } from '../../codes.ts';
import { defineCommand } from '../../header.ts';

export const controllerAlterSyncStateSet = defineCommand({
  code: RequestCode.CONTROLLER_ALTER_SYNC_STATE_SET,
  request: {
    brokerName: 'string',
    masterBrokerId: 'long',
    masterEpoch: 'int',
    invokeTime: 'long',
    renewsEpoch: 'boolean',
  },
  response: { newSyncStateSetEpoch: 'int' },
});
