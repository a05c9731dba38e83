import type { RecordObservation } from '../../trial/trial.ts';
import type { Profile } from '../../settings/profile.ts';
import type { Settings } from '../../../base/input/settings-file.ts';
import { type Site, type SiteMember, roleModeOf } from '../site.ts';
import type { UpgradeLoad } from './upgrade-load.ts';
import type { WatchedGroup } from '../../assertions/group/watched-group.ts';
import { dledgerFolderOf } from '../../assertions/group/dledger-folder.ts';
import { commitLogFolders } from '../stores/stores.ts';

/**
 * Presents one broker group of a site under load as a `WatchedGroup`, the input of the checks that all runners share.
 */
export function watchedSiteGroup(
  site: Site,
  name: string,
  load: UpgradeLoad,
  deadlines: Profile['deadlines'],
  observe: RecordObservation = () => undefined,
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
        address: member.address,
        state: member.prepared.process.state,
        targets: [site.from, site.to, member.prepared.target],
        settings: [role === 'controller' ? controllerSettingsOf(member) : member.prepared.config],
        logFolders: role === 'broker' ? commitLogFolders(member) : [],
        dledgerFolder: dledgerFolderOf(member.prepared.config, member.storeFolder ?? ''),
      })),
    ),
    brokenLinks: [],
    isOnlyGroup: new Set(site.brokers.map(({ group }) => group)).size === 1,
    traffic: load.traffic,
    activities: load.activities,
    clientOptions: (release) => site.client(release),
    observe,
    deadlines,
  };
}

/**
 * Returns a controller's settings with its actual store folder as `controllerStorePath`. The user's file may leave that
 * folder at its default, or give it as a relative path.
 */
function controllerSettingsOf({ prepared, storeFolder }: SiteMember): Settings {
  return storeFolder === null ? prepared.config : { ...prepared.config, controllerStorePath: storeFolder };
}
