import type { AccessControl, AccessDependencies } from './access-control.ts';
import { openAccounts } from './accounts/open.ts';
import { openUserAccess } from './users/user-access.ts';

/** Rejects if an enabled mechanism cannot be enforced. */
export async function openAccess(dependencies: AccessDependencies): Promise<readonly AccessControl[]> {
  return [
    ...(dependencies.release === 'new' ? [openUserAccess(dependencies)] : []),
    ...(dependencies.config().aclEnable ? [openAccounts(dependencies)] : []),
  ];
}
