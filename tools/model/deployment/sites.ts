import { splitAddresses } from '../../../reference-impl/base/address.ts';
import { resolveSites, type Sites } from '../../base/sites.ts';
import { ConfFile } from './conf-file.ts';
import type { Deployment } from './deployment.ts';
import { atAddress, hostsWithFiles, placedControllers, placedReplicas, podsOf } from './placed-servers.ts';
import type { DeploymentReading } from './read/read-deployment.ts';

/** Tells every file the sites. Throws `SetupError` unless each host of a broker or controller is in exactly one. */
export function withSites(read: DeploymentReading, patterns: Sites): DeploymentReading {
  if (Object.keys(patterns).length === 0) return read;
  const { deployment, clusters } = read;
  const needed = clusters.flatMap((cluster) => [
    ...cluster.groups.flatMap((group) => placedReplicas(cluster, group)),
    ...controllerSets(cluster).flatMap((files) => placedControllers(cluster, files)),
  ]);
  // No rule needs the sites of NameServers, but the same option must also do for `conformance`, which does.
  const namesrvs = [
    ...deployment.namesrvs.flatMap((file) => podsOf(deployment, file)),
    ...deployment.brokers
      .flatMap((file) => splitAddresses(file.text('namesrvAddr')))
      .map((one) => atAddress(one, null)),
  ];
  const sites = resolveSites(patterns, hostsWithFiles(needed), hostsWithFiles(namesrvs));
  const told = new Map(deployment.files.map((file) => [file, new ConfFile({ ...file.facts, sites })]));
  const tell = (some: Deployment) => some.with(some.files.map((file) => told.get(file)!));
  return { ...read, deployment: tell(deployment), clusters: clusters.map(tell) };
}

/** The files of each group of controllers. If there are none, the one empty set stands for those that the brokers list. */
export function controllerSets({ controllerGroups }: Deployment): readonly (readonly ConfFile[])[] {
  return controllerGroups.length === 0 ? [[]] : controllerGroups;
}
