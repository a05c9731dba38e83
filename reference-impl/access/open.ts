import type { AccessControl, AccessDependencies } from './access-control.ts';
import { openUserAccess } from './users/user-access.ts';

/**
 * Opens the broker's access control mechanisms (ACL 2.0 and ACL 1.0). Rejects if an enabled mechanism cannot be
 * enforced.
 */
export async function openAccessControls(dependencies: AccessDependencies): Promise<readonly AccessControl[]> {
  return [
    ...(dependencies.release === 'new' ? [await openUserAccess(dependencies)] : []),
    // Import ACL 1.0 only when it is enabled: it needs the YAML parser, which is too large to load at every start.
    ...(dependencies.config().aclEnable ? [(await import('./accounts/open.ts')).openAccounts(dependencies)] : []),
  ];
}
