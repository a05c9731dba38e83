export const roles = ['namesrv', 'controller', 'broker'] as const;
export type Role = (typeof roles)[number];

/** Target lists for individual roles, which override the run's target. */
export type RoleTargets = Partial<Readonly<Record<Role, string>>>;
