/**
 * Broker settings that disable message deletion, however old the store is: hour 24 never occurs. The lab must be able
 * to check every message at the end.
 */
export const keepAllMessagesSettings: Readonly<Record<string, string>> = {
  deleteWhen: '24',
  diskMaxUsedSpaceRatio: '95',
  cleanFileForciblyEnable: 'false',
};
