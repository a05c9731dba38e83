import type { Profile } from '../../settings/profile.ts';
import { type Site, roleModeOf } from '../site.ts';
import type { UpgradeLoad } from './upgrade-load.ts';
import type { WatchedGroup } from '../../assertions/group/watched-group.ts';
import { commitLogFolders } from '../stores/stores.ts';

/** One group of a site under load, for the checks that all runners share. */
export function watchedSiteGroup(
  site: Site,
  name: string,
  load: UpgradeLoad,
  deadlines: Profile['deadlines'],
): WatchedGroup {
  const replicas = site.replicas(name);
  const roles = [
    ['namesrv', site.namesrvs],
    ['controller', site.controllers],
    ['broker', replicas],
  ] as const;
  const modes = replicas.map(({ prepared }) => roleModeOf(prepared.config));
  return {
    name,
    roles: modes.find((mode) => mode !== 'elected') ?? 'elected',
    observer: site.observer,
    history: load.history,
    servers: roles.flatMap(([role, members]) =>
      members.map((member) => ({
        name: member.name,
        process: member.prepared.spec.name,
        role,
        settings: [member.prepared.config],
        logFolders: role === 'broker' ? commitLogFolders(member) : [],
      })),
    ),
    activities: load.activities,
    deadlines,
  };
}
