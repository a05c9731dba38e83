/** The kinds of process that a configuration file can be for. */
export const roles = ['namesrv', 'controller', 'broker', 'proxy'] as const;
export type Role = (typeof roles)[number];
