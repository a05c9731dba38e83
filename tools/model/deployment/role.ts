export const roles = ['namesrv', 'controller', 'broker', 'proxy'] as const;
export type Role = (typeof roles)[number];
