import path from 'node:path';
import type { ConfFile } from '../../../model/deployment/conf-file.ts';
import type { Role } from '../../../model/deployment/role.ts';
import { toPrintableLine } from '../../../base/text/one-line.ts';
import type { Workload } from '../../../model/deployment/platforms/workload.ts';
import { type Deployment, inControllerMode, hasEmbeddedController } from '../../../model/deployment/deployment.ts';
import { describeFolderHosts } from '../../../model/deployment/read/folder-hosts.ts';

/** The maximum number of clusters that are listed by name. The rest are only counted. */
const clustersShown = 8;

const nouns: Readonly<Record<Role, readonly [one: string, several: string]>> = {
  namesrv: ['NameServer', 'NameServers'],
  controller: ['controller', 'controllers'],
  broker: ['broker', 'brokers'],
  proxy: ['proxy', 'proxies'],
};

/** Says what was checked, assumed and not checked, because an absence of findings does not prove a cluster safe. */
export function describeCoverage(clusters: readonly Deployment[]): { checked: string[]; notChecked: string[] } {
  if (clusters.length === 0) return { checked: ['Checked: only the fixed text of templates.'], notChecked: [] };
  const files = clusters.flatMap((cluster) => cluster.files);
  const containers = clusters.flatMap((cluster) => cluster.workloads);
  // A live cluster reports all of its servers, so no role can be missing for lack of a file.
  const isLive = clusters.some(({ running }) => running !== null);
  const lacks = isLive ? ['stores, accounts and certificates'] : missing(files, containers);
  return {
    checked: [
      ...clusterListLines(clusters),
      checkedServersLine(files, containers, isLive),
      ...describeFolderHosts(files),
    ].map(toPrintableLine),
    notChecked: [...lacks, ...unknownIssues(files)],
  };
}

function unknownIssues(files: readonly ConfFile[]): string[] {
  const { length } = files.filter(({ facts }) => !facts.versionGiven);
  if (length === 0) return [];
  const scope = length === files.length ? '' : ` for ${length} of ${files.length} configurations`;
  return [`known issues of the release${scope}, some of which lose messages`];
}

function clusterListLines(clusters: readonly Deployment[]): string[] {
  if (clusters.length < 2) return [];
  const shown = clusters.slice(0, clustersShown).map(({ files }) => {
    const [first] = files;
    const names = new Set(files.flatMap((file) => (file.role === 'broker' ? file.text('brokerClusterName') : [])));
    const { workload } = first!.facts;
    const folder = `${path.dirname(first!.path)}${path.sep}`;
    const place = workload?.docker ? workload.path : files.length === 1 ? first!.path : folder;
    return `${place}${names.size === 0 ? '' : ` (${[...names].join(', ')})`}`;
  });
  const more = clusters.length > clustersShown ? `, and ${clusters.length - clustersShown} more` : '';
  return [`Clusters: ${shown.join(', ')}${more}.`];
}

function checkedServersLine(files: readonly ConfFile[], containers: readonly Workload[], isLive: boolean): string {
  if (files.length === 0)
    return `Checked: the definitions of ${containers.length} containers, whose settings are not known.`;
  const byVersion = Map.groupBy(files, ({ version }) => version);
  const parts = [...byVersion].map(([version, versionFiles]) => {
    const roles = [...Map.groupBy(versionFiles, ({ role }) => role)].map(([role, same]) => {
      const length = same.reduce((sum, { facts }) => sum + (facts.workload?.replicas ?? 1), 0);
      const [singular, several] = nouns[role];
      return `${length} ${length === 1 ? singular : several}`;
    });
    return `${roles.join(', ')} as release ${version}`;
  });
  const unversioned = files.filter(({ facts }) => !facts.versionGiven);
  const [image] = unversioned.flatMap(
    ({ facts: { workload } }) => workload?.docker?.image ?? workload?.pods?.image ?? [],
  );
  const why = image ? `: the image ${image} does not specify a release` : '';
  const note = isLive
    ? `assumed for ${unversioned.length} of them`
    : `the default${why}; use --version to specify yours`;
  return `Checked: ${parts.join('; ')}${unversioned.length > 0 ? ` (${note})` : ''}.`;
}

function missing(files: readonly ConfFile[], containers: readonly Workload[]): string[] {
  const has = (role: Role) => [...files, ...containers].some((file) => file.role === role);
  const lacks = [
    ...(has('namesrv') ? [] : ['NameServers (no file given)']),
    ...(has('controller') || files.some(hasEmbeddedController) || !files.some(inControllerMode)
      ? []
      : ['controllers (no file given)']),
    ...(has('broker') ? [] : ['brokers (no file given)']),
    ...(files.some(({ facts }) => facts.store) ? [] : ['stores (--store)']),
  ];
  return lacks.length === 0 ? [] : [lacks.join(', ')];
}
