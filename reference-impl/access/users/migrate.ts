import { readFileSync } from 'node:fs';
import type { Release } from '../../base/release.ts';
import { type AccountEntry, readAccountsFile } from '../accounts/accounts-file.ts';
import { listAclFiles } from '../accounts/files.ts';
import { parsePermissionOrDeny, splitPermissionPair } from '../accounts/permission.ts';
import type { AccountTables } from './account-tables.ts';
import type { Policy, PolicyEntry } from './acl.ts';

/**
 * Creates an ACL 2.0 user for each ACL 1.0 account (`migrateAuthFromV1Enabled`), skipping existing users. Address allow
 * lists have no equivalent and are dropped. Throws CONFIG_FILE_UNREADABLE.
 */
export function migrateAccounts(tables: AccountTables, home: string, release: Release): void {
  for (const file of listAclFiles(home)) {
    for (const account of readAccountsFile(file, readFileSync(file, 'utf8'), release).accounts) {
      const { accessKey: username, secretKey: password, admin } = account;
      if (tables.user(username) !== undefined) continue;
      const policies = policiesOf(account);
      // Write the ACL before the user. Existing users are skipped, so in the opposite order a crash between the two
      // writes would leave the user without an ACL.
      if (policies.length > 0) tables.putAcl({ username, policies });
      tables.putUser({ username, password, userType: admin ? 'Super' : 'Normal', userStatus: 'enable' });
    }
  }
}

function policiesOf(account: AccountEntry): Policy[] {
  const { topicPerms, groupPerms, defaultTopicPerm, defaultGroupPerm } = account;
  const custom = [...entriesOf('Topic', topicPerms), ...entriesOf('Group', groupPerms)];
  const byDefault = [...entryOf('Topic', null, defaultTopicPerm), ...entryOf('Group', null, defaultGroupPerm)];
  const policies: Policy[] = [
    { policyType: 'Custom', entries: custom },
    { policyType: 'Default', entries: byDefault },
  ];
  return policies.filter(({ entries }) => entries.length > 0);
}

type NamedResourceType = 'Topic' | 'Group';

function entriesOf(resourceType: NamedResourceType, pairs: readonly string[] | null): PolicyEntry[] {
  return (pairs ?? []).flatMap((pair) => {
    const [name, permission] = splitPermissionPair(pair) ?? [];
    return name === undefined ? [] : entryOf(resourceType, name, permission ?? null);
  });
}

/**
 * Converts one permission to an ACL entry, or to none if it is blank.
 * @param name a literal name even if it contains `*`, since ACL 1.0 has no patterns. Null means all resources.
 */
function entryOf(resourceType: NamedResourceType, name: string | null, permission: string | null): PolicyEntry[] {
  if (!permission?.trim()) return [];
  const resource = { resourceType, resourcePattern: name === null ? 'any' : 'literal', resourceName: name } as const;
  const rights = parsePermissionOrDeny(permission);
  const actions = (['Pub', 'Sub'] as const).filter((action) => rights[action]);
  if (actions.length === 0) return [{ resource, actions: ['All'], sourceIps: [], decision: 'Deny' }];
  return [{ resource, actions, sourceIps: [], decision: 'Allow' }];
}
