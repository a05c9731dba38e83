import { splitAddresses } from '../../../reference-impl/base/address.ts';
import { resolveSites, type HostsBySite } from '../../base/sites.ts';
import { ConfFile } from './conf-file.ts';
import type { Deployment } from './deployment.ts';
import {
  serverAtAddress,
  fileNamesByHost,
  placedControllers,
  placedReplicas,
  serversReadingFile,
} from './placed-servers.ts';
import type { DeploymentReading } from './read/read-deployment.ts';

/**
 * Attaches the sites to every file. Throws `SetupError` unless each broker and controller host is in exactly one site.
 */
export function withSites(read: DeploymentReading, patterns: HostsBySite): DeploymentReading {
  if (Object.keys(patterns).length === 0) return read;
  const { deployment, clusters } = read;
  const needed = clusters.flatMap((cluster) => [
    ...cluster.groups.flatMap((group) => placedReplicas(cluster, group)),
    ...controllerGroupFiles(cluster).flatMap((files) => placedControllers(cluster, files)),
  ]);
  // No doctor rule needs the sites of NameServers. They are accepted so that the same `--site` values work for
  // `conformance`.
  const namesrvs = [
    ...deployment.namesrvs.flatMap((file) => serversReadingFile(deployment, file)),
    ...deployment.brokers
      .flatMap((file) => splitAddresses(file.text('namesrvAddr')))
      .map((address) => serverAtAddress(address, null)),
  ];
  const sites = resolveSites(patterns, fileNamesByHost(needed), fileNamesByHost(namesrvs));
  const filesWithSites = new Map(deployment.files.map((file) => [file, new ConfFile({ ...file.facts, sites })]));
  const applySites = (some: Deployment) => some.with(some.files.map((file) => filesWithSites.get(file)!));
  return { ...read, deployment: applySites(deployment), clusters: clusters.map(applySites) };
}

/**
 * The files of each controller group. Without controller files, one empty group represents the controllers that the
 * brokers list.
 */
export function controllerGroupFiles({ controllerGroups }: Deployment): readonly (readonly ConfFile[])[] {
  return controllerGroups.length === 0 ? [[]] : controllerGroups;
}
