import path from 'node:path';
import { ownAddress } from '../../../model/deployment/controllers.ts';
import type { ConfFile } from '../../../model/deployment/conf-file.ts';
import { type Deployment, hasEmbeddedController } from '../../../model/deployment/deployment.ts';
import { parseEndpoint, parseAddress, normalizedAddress } from '../../../model/deployment/host.ts';
import { listenPort } from '../../../model/deployment/ports.ts';
import { isJinjaTemplateName } from '../../../model/deployment/platforms/ansible/ansible.ts';
import { SetupError } from '../../../base/errors.ts';
import { type ServerContainer, splitIntoContainers, operatorManagedPods } from '../platforms/containers.ts';
import { groupReplacedBy, noAddedServers } from './joining.ts';
import { assertGroupsKnown, assertServersCounted } from './known-topology.ts';
import { type AddressedNamesrv, namesrvsWithAddresses } from '../../../model/deployment/namesrvs.ts';
import type { DeployedServer } from './server.ts';
import { controllersWithoutFile } from './controllers-without-file.ts';
import { readSourceTexts } from '../platforms/source-texts.ts';
import type { UncheckedInput } from '../../../model/deployment/platforms/workload.ts';
import { assertContainersRead, withUnseenContainers } from './unread-containers.ts';
import { userWorkingFolder } from '../../../base/paths/user-folder.ts';

type Placement = Pick<DeployedServer, 'role' | 'group' | 'address' | 'isAddressGuessed' | 'controllerAddress'>;

/**
 * Returns the servers of a deployment. A broker whose host is unknown gets its own name as host. Throws `SetupError` if
 * the files do not identify the servers unambiguously.
 * @param namesrvAddrs NameServer addresses, for brokers that get them on their command line
 * @param base the folder against which relative paths are resolved
 * @param leftOut the input that could not be read
 */
export function serversOf(
  given: Deployment,
  joining = noAddedServers,
  namesrvAddrs: readonly string[] = [],
  base = userWorkingFolder(),
  leftOut: readonly UncheckedInput[] = [],
): DeployedServer[] {
  assertContainersRead(given);
  assertServersCounted(given, leftOut);
  if (given.brokers.length === 0) throw new SetupError('No broker was given: a rehearsal upgrades at least one group.');
  const together = given.files.find(({ reader }) => reader === 'container');
  if (together !== undefined)
    throw new SetupError(
      `${together.path} runs its brokers in one process, and no plan has steps for that. Leave it out to rehearse them as separate processes.`,
    );
  const { deployment, containerOf: containersOfFiles } = splitIntoContainers(given);
  const { brokers, files } = deployment;
  assertGroupsKnown(brokers);
  const operated = operatorManagedPods(given, 'namesrv');
  // If no `namesrvAddr` is given, use the NameServer pods, whose addresses the RocketMQ operator passes to its brokers.
  const hasNamesrvAddr = namesrvAddrs.length > 0 || brokers.some((broker) => broker.text('namesrvAddr') !== '');
  const joins = (file: ConfFile) => joining.files.has(file.path);
  const added = deployment.namesrvs.filter(joins).map((file) => addedNamesrv(file, deployment));
  const listed = namesrvsWithAddresses(
    deployment,
    hasNamesrvAddr ? namesrvAddrs : operated.map(({ name }) => `${name}:9876`),
    deployment.namesrvs.filter((file) => !joins(file)),
  );
  // The brokers' files may already list a NameServer that is yet to be added.
  const isAdded = (address: string) =>
    added.some((other) => normalizedAddress(other.address) === normalizedAddress(address));
  const namesrvs = [...listed.filter(({ hasFile, address }) => hasFile || !isAdded(address)), ...added];
  const apart = files.filter(({ role }) => role === 'controller');
  const unfiled = controllersWithoutFile(deployment, namesrvs);
  const alone = namesrvs.filter(({ hasFile }) => !hasFile).map(({ file }) => file);
  const containerOf = new Map([
    ...containersOfFiles,
    ...pairedWith(alone, operated),
    ...pairedWith(unfiled, operatorManagedPods(given, 'controller')),
  ]);
  const running = [...new Set(brokers.filter((file) => !joins(file)).map((file) => file.text('brokerName')))];
  if (running.length === 0)
    throw new SetupError('No broker runs before the upgrade. Use --add only for servers that join later.');
  const machines = machinesOf(containerOf);
  const names = namesOf(files, containerOf, machines);
  const hostOf = (file: ConfFile) => file.given('brokerIP1')?.value.trim() ?? deployment.hostOf(file);
  const machineAt = ({ address }: Placement) => given.hosts.machineOf(parseAddress(address).host);
  const sources = readSourceTexts(given, base);
  const server = (file: ConfFile, placement: Placement, hasFile = true): DeployedServer => ({
    file,
    hasFile,
    sources,
    container: containerOf.get(file) ?? null,
    name: names.get(file) ?? containerOf.get(file)?.name ?? nameOfAddress(placement),
    isHostKnown: placement.role !== 'broker' || hostOf(file) !== null,
    ...placement,
    machine: containerOf.has(file) ? (machines.get(file) ?? null) : machineAt(placement).address,
    hostNames: machineAt(placement).names,
    joins: joins(file),
    replaces: placement.group === null || !joins(file) ? null : groupReplacedBy(placement.group, running, joining),
  });
  const servers = [
    ...namesrvs.map(({ file, hasFile, ...placement }) => {
      const controllerAddress = hasEmbeddedController(file) ? controllerOf(file) : null;
      return server(file, { role: 'namesrv', group: null, ...placement, controllerAddress }, hasFile);
    }),
    ...[...apart, ...unfiled].map((file) => {
      const address = controllerOf(file);
      const placement = { role: 'controller', group: null, address, controllerAddress: address } as const;
      return server(file, placement, !unfiled.includes(file));
    }),
    ...brokers.map((file) => {
      const address = `${hostOf(file) ?? names.get(file)!}:${listenPort(file, 10911)}`;
      return server(file, { role: 'broker', group: file.text('brokerName'), address, controllerAddress: null });
    }),
  ];
  assertApart(servers);
  return withUnseenContainers(servers, given, leftOut);
}

/** No broker lists a new NameServer, so its host must come from its own file or from an option. Throws `SetupError`. */
function addedNamesrv(file: ConfFile, deployment: Deployment): AddressedNamesrv {
  const bound = file.given('bindAddress')?.value.trim() ?? '0.0.0.0';
  const host = bound === '0.0.0.0' ? deployment.hostOf(file) : bound;
  if (host === null)
    throw new SetupError(`${file.path} does not show the host of the new NameServer. Add --host ${file.path}=HOST.`);
  return { address: `${host}:${listenPort(file, 9876)}`, file, hasFile: true, isAddressGuessed: false };
}

function pairedWith(files: readonly ConfFile[], pods: readonly ServerContainer[]): [ConfFile, ServerContainer][] {
  return files.slice(0, pods.length).map((file, i) => [file, pods[i]!]);
}

function assertApart(servers: readonly DeployedServer[]): void {
  for (const [address, same] of Map.groupBy(servers, (server) => normalizedAddress(server.address)))
    if (same.length > 1)
      throw new SetupError(
        `${same.map(({ file }) => file.path).join(' and ')} are both at ${address}: correct the host or the port in one of them.`,
      );
}

/**
 * Returns the host of each Docker container: as the user named it, or else the folder name of its Compose file, since
 * one project runs on one host. Empty if there is only one host.
 */
function machinesOf(containers: ReadonlyMap<ConfFile, ServerContainer>): ReadonlyMap<ConfFile, string> {
  const ofDocker = [...containers].filter(([, { workload }]) => workload.docker !== undefined);
  const machines = ofDocker.map(([file, { machine, workload }]) => {
    return [file, machine ?? path.basename(path.dirname(path.resolve(workload.path)))] as const;
  });
  return new Map(new Set(machines.map(([, machine]) => machine)).size > 1 ? machines : []);
}

/**
 * Names each server. A container's name is qualified by its host if other hosts use the same name, and by its role or
 * container if its pod has several servers.
 */
function namesOf(
  files: readonly ConfFile[],
  containers: ReadonlyMap<ConfFile, ServerContainer>,
  machines: ReadonlyMap<ConfFile, string>,
): Map<ConfFile, string> {
  const all = [...containers].map(([file, { name }]) => ({ file, name, machine: machines.get(file) ?? '' }));
  const byName = Map.groupBy(all, ({ name }) => name);
  const ofContainers = all.map(({ file, name, machine }) => {
    const same = byName.get(name)!;
    const here = same.filter((other) => other.machine === machine);
    const isOnlyOfRole = here.filter((other) => other.file.role === file.role).length === 1;
    const inPod = isOnlyOfRole ? file.role : (file.facts.workload?.pods?.container ?? path.parse(file.path).name);
    const parts = [same.length > here.length ? machine : '', name, here.length > 1 ? inPod : ''];
    return [file, parts.filter((part) => part !== '').join('-')] as const;
  });
  return new Map([...namesOfFiles(files.filter((file) => !containers.has(file))), ...ofContainers]);
}

/**
 * Names each file by its base name, prefixed with as many folders as make it unique. If one file configures several
 * servers, as a template or script does, each is named after its host or its part of the file.
 */
function namesOfFiles(files: readonly ConfFile[]): Map<ConfFile, string> {
  const byPath = Map.groupBy(files, (file) => file.path);
  const withoutEnding = (name: string) => name.replace(/\.(conf|properties)(\.(j2|jinja2?))?$/, '');
  const parts = (file: ConfFile) => {
    const pathParts = withoutEnding(file.path).split(/[/\\]+/);
    const { within } = file.facts;
    if (isJinjaTemplateName(file.path) && within != null)
      return pathParts.with(pathParts.length - 1, `${pathParts.at(-1)}-${within.replaceAll(/[^\w.-]+/g, '-')}`);
    return byPath.get(file.path)!.length > 1 && within != null
      ? [
          ...pathParts,
          ...withoutEnding(within)
            .split(/[/\\]+/)
            .filter((part) => part !== ''),
        ]
      : pathParts;
  };
  const name = (file: ConfFile, folders: number) =>
    parts(file)
      .slice(-1 - folders)
      .join('-');
  const namesakes: Map<string, ConfFile[]>[] = [];
  const unique = (file: ConfFile) => {
    const isAlone = (folders: number) => {
      namesakes[folders] ??= Map.groupBy(files, (other) => name(other, folders));
      return namesakes[folders].get(name(file, folders))!.length === 1;
    };
    const folders = parts(file).findIndex((_, i) => isAlone(i));
    // No folder prefix helps if two files in one folder differ only in their extension.
    return folders === -1 ? file.path.replaceAll(/[/\\]+/g, '-') : name(file, folders);
  };
  const byName = Map.groupBy(files, unique);
  return new Map(
    [...byName].flatMap(([baseName, same]) =>
      same.map((file, i) => [file, same.length === 1 ? baseName : `${baseName}-${i + 1}`] as const),
    ),
  );
}

function nameOfAddress({ role, address }: Placement): string {
  return `${role}-${address.replaceAll(/[^\w.-]+/g, '-')}`;
}

function controllerOf(file: ConfFile): string {
  const address = ownAddress(file);
  if (address !== null && parseEndpoint(address) !== null) return address;
  throw new SetupError(
    `${file.path}: controllerDLegerSelfId ${file.text('controllerDLegerSelfId')} is not in controllerDLegerPeers.`,
  );
}
