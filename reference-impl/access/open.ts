import type { AccessControl, AccessDependencies } from './access-control.ts';
import { openUserAccess } from './users/user-access.ts';

/** Rejects if an enabled mechanism cannot be enforced. */
export async function openAccess(dependencies: AccessDependencies): Promise<readonly AccessControl[]> {
  return [
    ...(dependencies.release === 'new' ? [await openUserAccess(dependencies)] : []),
    // Account files need the YAML parser, which is too large to load at every start.
    ...(dependencies.config().aclEnable ? [(await import('./accounts/open.ts')).openAccounts(dependencies)] : []),
  ];
}
