import { siteOfHost, type HostsBySite } from '../../../../base/sites.ts';
import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import { controllerAddressKey } from '../../../../model/deployment/controllers.ts';
import type { ConfiguredGroup, Deployment } from '../../../../model/deployment/deployment.ts';
import { type PlacedServer, placedControllers, placedReplicas } from '../../../../model/deployment/placed-servers.ts';
import { controllerGroupFiles } from '../../../../model/deployment/sites.ts';
import { type Diagnostic, diagnosticAt, type Rule } from '../../rule.ts';

/** The site with the most of these servers, and how many it has. */
function siteWithMostServers(
  servers: readonly PlacedServer[],
  sites: HostsBySite,
): [site: string | null, count: number] {
  const bySite = [...Map.groupBy(servers, ({ host }) => siteOfHost(sites, host))];
  const [site, siteServers] = bySite.sort(([, a], [, b]) => b.length - a.length)[0] ?? [null, []];
  return [site, siteServers.length];
}

function controllers(deployment: Deployment, files: readonly ConfFile[], sites: HostsBySite): Diagnostic[] {
  const members = placedControllers(deployment, files);
  const [site, count] = siteWithMostServers(members, sites);
  // A site with exactly half of the controllers is reported too, because the other sites have no majority without it.
  if (site === null || count * 2 < members.length) return [];
  const text = `site ${site} has ${count} of the ${members.length} controllers`;
  const [file] = files;
  return file === undefined
    ? [diagnosticAt('controllers', deployment.controllerModeBrokers[0]!, 'controllerAddr', text)]
    : [diagnosticAt('controllers', file, controllerAddressKey(file), text)];
}

function replicas(deployment: Deployment, group: ConfiguredGroup, sites: HostsBySite): Diagnostic[] {
  const electable = placedReplicas(deployment, group).filter(({ file }) => !file!.flag('asyncLearner'));
  const [site, count] = siteWithMostServers(electable, sites);
  if (site === null || count < electable.length) return [];
  const learners = count < group.replicas.length ? ', except learners' : '';
  return [
    diagnosticAt(
      'replicas',
      electable[0]!.file!,
      'brokerName',
      `site ${site} has every replica of ${group.name}${learners}`,
    ),
  ];
}

export const rule: Rule = {
  title: 'The cluster survives the loss of any one site, as given with --site',
  cases: {
    controllers: {
      severity: 'warning',
      finds: 'a site with half of the controllers or more',
      consequence:
        'If that site is lost, no master is elected and no slave leaves the SyncStateSet. Writes stop for groups whose master was there, or that wait for a slave there.',
      remedy:
        'Spread the controllers over three sites, none with half of them or more. The third site needs only a controller.',
      requirement: 'CTL-DEP-04',
      proof: { scenario: 'two-sites-majority-lost' },
    },
    replicas: {
      severity: 'warning',
      finds: 'a site with every replica of a group',
      consequence:
        'If that site is lost, no replica can take over, and the messages of the group are unavailable or gone.',
      remedy: 'Run a replica of the group in another site.',
      requirement: 'CTL-RIP-02',
      proof: 'a group without a running replica cannot fail over',
    },
  },
  check(deployment) {
    const sites = deployment.files[0]?.facts.sites;
    if (sites === undefined) return [];
    return [
      ...controllerGroupFiles(deployment).flatMap((files) => controllers(deployment, files, sites)),
      ...deployment.groups.flatMap((group) => replicas(deployment, group, sites)),
    ];
  },
};
