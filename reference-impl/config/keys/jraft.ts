import { type KeyTable, int, text } from '../key-table.ts';

/**
 * Keys of `JraftConfig`, which configures the controller's jRaft implementation. They are listed so that they are
 * recognized in files, but Switchlab's server does not implement jRaft.
 */
export const jraftKeys = {
  jRaftElectionTimeoutMs: int('5.2.0-', 1000),
  jRaftScanWaitTimeoutMs: int('5.2.0-', 1000),
  jRaftSnapshotIntervalSecs: int('5.2.0-', 3600),
  jRaftGroupId: text('5.2.0-', 'jRaft-Controller'),
  jRaftServerId: text('5.2.0-', 'localhost:9880'),
  jRaftInitConf: text('5.2.0-', 'localhost:9880,localhost:9881,localhost:9882'),
  jRaftControllerRPCAddr: text('5.2.0-', 'localhost:9770,localhost:9771,localhost:9772'),
} satisfies KeyTable;
