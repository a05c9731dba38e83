// Copies users and ACL rules from a group's master to another of its brokers, with the requests of `mqadmin copyUser`
// and `copyAcl`.
import type { Site, SiteMember } from '../site.ts';

export async function copyUsers(site: Site, { address, group }: SiteMember): Promise<number> {
  const { operator } = site.cluster;
  const users = await operator.users((await site.servingMaster(group!)).address);
  for (const user of users)
    if ((await operator.user(address, user.username)) === null) await operator.createUser(address, user);
    else await operator.updateUser(address, user);
  return users.length;
}

export async function copyAclRules(site: Site, { address, group }: SiteMember): Promise<number> {
  const { operator } = site.cluster;
  const acls = await operator.acls((await site.servingMaster(group!)).address);
  for (const acl of acls)
    if ((await operator.acl(address, acl.subject)) === null) await operator.createAcl(address, acl);
    else await operator.updateAcl(address, acl);
  return acls.length;
}
