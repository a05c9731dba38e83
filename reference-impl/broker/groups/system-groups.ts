export const systemGroupPrefix = 'CID_RMQ_SYS_';

/** Groups that a broker creates at startup if they are missing. */
export const systemGroups: readonly string[] = [
  'TOOLS_CONSUMER',
  'FILTERSRV_CONSUMER',
  'SELF_TEST_C_GROUP',
  'CID_ONS-HTTP-PROXY',
  'CID_ONSAPI_OWNER',
  'CID_ONSAPI_PERMISSION',
  'CID_ONSAPI_PULL',
];

const others = ['DEFAULT_CONSUMER', 'SCHEDULE_CONSUMER', '__MONITOR_CONSUMER'];

/** Whether a group is exempt from `rejectPullConsumerEnable`. */
export function isExemptFromPullRejection(group: string): boolean {
  return group.startsWith(systemGroupPrefix) || systemGroups.includes(group) || others.includes(group);
}
