/**
 * Keys that have different names in different releases, as pairs with the older name first. A value can be carried over
 * to the other name unchanged.
 */
export const renamedKeys: readonly (readonly [older: string, newer: string])[] = [
  ['mapedFileSizeCommitLog', 'mappedFileSizeCommitLog'],
  ['mapedFileSizeConsumeQueue', 'mappedFileSizeConsumeQueue'],
  ['haSlaveFallbehindMax', 'haMaxGapNotInSync'],
  ['memTableFlushInterval', 'memTableFlushIntervalMs'],
  ['tieredStoreFilepath', 'tieredStoreFilePath'],
  ['ossAccessKey', 'objectStoreAccessKey'],
  ['ossBucket', 'objectStoreBucket'],
  ['ossEndpoint', 'objectStoreEndpoint'],
  ['ossSecretKey', 'objectStoreSecretKey'],
  ['grpcTlsKeyPath', 'tlsKeyPath'],
  ['grpcTlsCertPath', 'tlsCertPath'],
  ['grpcTlsTestModeEnable', 'tlsTestModeEnable'],
];
