import path from 'node:path';
import { normalizedPath } from '../../place-on-machine.ts';
import type { ComposeLayer } from './compose-layer.ts';
import { type ComposeProject, type ComposeService, isExternalNetwork } from './compose-project.ts';
import { interpolateComposeVariables, missingEnvFilePlaceholders, parseEnvFile } from './compose-variables.ts';
import { splitComposeWords } from './compose-words.ts';
import {
  type Container,
  type ContainerMount,
  isHostPath,
  parseVolumeMount,
  parsePublishedPorts,
  parseTmpfsMount,
} from './container.ts';
import type { FileAccess } from '../reader.ts';
import {
  unboundedReplicaCount,
  type FileLocation,
  type LocatedSetting,
  type PublishedPort,
  type Subnet,
} from '../workload.ts';
import { isYamlTrue, type YamlTree } from '../yaml-tree.ts';

export function containerFromComposeService(
  service: ComposeService,
  project: ComposeProject,
  around: FileAccess,
): Container {
  const fields = new ServiceFields(service, project);
  const ports = fields
    .all('ports')
    .flatMap(({ tree, at }) => tree.items.map((item) => portsOf(item, at(item), fields)));
  const mode = fields.text('network_mode') ?? '';
  const sharesNetwork = /^(service|container):/.test(mode);
  const isMain = ({ tree }: ComposeLayer) => tree.at('image').exists || tree.at('build').exists;
  const mainLayer = service.layers.findLast(isMain) ?? service.layers.at(-1)!;
  return {
    path: mainLayer.path,
    line: mainLayer.tree.line,
    name: service.name,
    names: namesOf(fields),
    hasFixedHostName: /^[^{]+$/.test(fields.text('hostname') ?? ''),
    neighbours: sharesNetwork || project.hasOutsideNetwork ? null : neighboursOf(fields),
    network: networkOf(fields),
    compose: project.call,
    image: fields.text('image') ?? '',
    isBuilt: service.layers.some(({ tree }) => tree.at('build').exists),
    imageAt: placeOf(fields.last('image')),
    command: commandOf(fields),
    ports: ports.flatMap((port) => port ?? []),
    hasUnresolvedPorts: ports.includes(null) || sharesNetwork,
    mounts: [...mountsOf(fields), ...configsOf(fields)],
    environment: environmentOf(fields, around),
    onHostNetwork: mode === 'host',
    sharesNetwork,
    uses: dependenciesOf(fields),
    subnets: subnetsOf(fields),
    ...countOf(fields),
    user: fields.text('user'),
    hasInit: isYamlTrue(fields.text('init')),
    workingFolder: workingFolderOf(fields),
    memory: memoryOf(fields),
  };
}

const placeOf = (layer: ComposeLayer | undefined) => layer && { path: layer.path, line: layer.tree.line };

function workingFolderOf(fields: ServiceFields): Container['workingFolder'] {
  const place = placeOf(fields.last('working_dir'));
  return place && { ...place, folder: fields.text('working_dir') ?? '' };
}

const units: Readonly<Record<string, number>> = { '': 1, k: 2 ** 10, m: 2 ** 20, g: 2 ** 30 };

function memoryOf(fields: ServiceFields): Container['memory'] {
  const keys = [['deploy', 'resources', 'limits', 'memory'], ['mem_limit']].find((keyPath) => fields.last(...keyPath));
  const text = keys === undefined ? '' : (fields.text(...keys) ?? '');
  const [, amount, unit = ''] = /^([\d.]+)\s*([kmg]?)(?:i?b)?$/i.exec(text) ?? [];
  if (keys === undefined || amount === undefined) return null;
  const { path: file, tree } = fields.last(...keys)!;
  return { path: file, line: tree.line, text, bytes: Number(amount) * units[unit.toLowerCase()]! };
}

/** Looks up a service's keys across all of its Compose files. */
class ServiceFields {
  readonly service: ComposeService;
  readonly project: ComposeProject;

  constructor(service: ComposeService, project: ComposeProject) {
    this.service = service;
    this.project = project;
  }

  /**
   * Returns the key's value in each Compose file that defines it, in merge order. Files before the last one that marks
   * the key with `!reset` or `!override` are omitted.
   */
  all(...keys: readonly string[]) {
    const { layers } = this.service;
    const isNew = ({ tree }: ComposeLayer) =>
      [[], ...keys.map((_, i) => keys.slice(0, i + 1))].some((keyPath) => tree.at(...keyPath).mark);
    return layers.slice(Math.max(0, layers.findLastIndex(isNew))).flatMap((layer) => {
      const tree = layer.tree.at(...keys);
      const at = ({ line }: YamlTree): FileLocation => ({ path: layer.path, line });
      return tree.exists ? [{ ...layer, tree, at }] : [];
    });
  }

  last(...keys: readonly string[]): ComposeLayer | undefined {
    return this.all(...keys).at(-1);
  }

  text(...keys: readonly string[]): string | null {
    const text = this.last(...keys)?.tree.text ?? null;
    return text === null ? null : this.fill(text).text;
  }

  fill(text: string) {
    return interpolateComposeVariables(text, this.project.variables);
  }
}

function countOf(fields: ServiceFields): Pick<Container, 'replicas' | 'isCountUnknown' | 'otherCount'> {
  const count = Number(fields.text('deploy', 'replicas') ?? fields.text('scale') ?? 1);
  if (Number.isNaN(count)) return { replicas: 1, isCountUnknown: true, otherCount: unboundedReplicaCount };
  // Treat a service with zero replicas as having one, so that it is still checked: `--scale` can start it.
  return count === 0 ? { replicas: 1, otherCount: 0 } : { replicas: count };
}

function commandOf(fields: ServiceFields): Container['command'] {
  const parts = ['entrypoint', 'command'].flatMap((key) => {
    const layer = fields.last(key);
    if (layer === undefined) return [];
    const { tree, path: file } = layer;
    if (tree.text === null) {
      const lines = tree.items.map(({ textLine }) => textLine);
      return [
        {
          path: file,
          line: tree.line,
          words: tree.items.map((item) => fields.fill(item.text ?? '').text),
          lines,
          dropped: '',
        },
      ];
    }
    const split = splitComposeWords(fields.fill(tree.text).text);
    return [{ path: file, line: tree.line, ...split, lines: split.words.map(() => tree.line) }];
  });
  const place = parts.at(-1);
  if (place === undefined) return null;
  return {
    path: place.path,
    line: place.line,
    words: parts.flatMap(({ words }) => words),
    lines: parts.flatMap(({ lines }) => lines),
    dropped: parts.map(({ dropped }) => dropped).join(''),
  };
}

function portsOf(item: YamlTree, place: FileLocation, fields: ServiceFields): PublishedPort[] | null {
  const short = item.text;
  if (short !== null) return parsePublishedPorts(fields.fill(short).text, place);
  const [published = '', target = '', address = '', protocol = 'tcp'] = [
    'published',
    'target',
    'host_ip',
    'protocol',
  ].map((key) => fields.fill(item.at(key).text ?? '').text || undefined);
  return parsePublishedPorts(`${address === '' ? '' : `${address}:`}${published}:${target}/${protocol}`, place);
}

function mountsOf(fields: ServiceFields): ContainerMount[] {
  const mounts = fields.all('volumes').flatMap(({ tree, at, folder }) =>
    tree.items.map((item): ContainerMount => {
      const short = item.text;
      const mount =
        short === null ? longMount(item, at(item), fields) : parseVolumeMount(fields.fill(short).text, at(item));
      if (mount.kind === 'file') return { ...mount, source: resolveHostPath(folder, mount.source) };
      const isInMemory = fields.project.volumes.get(mount.source)?.at('driver_opts', 'type').text === 'tmpfs';
      return isInMemory ? { ...mount, kind: 'scratch' } : mount;
    }),
  );
  const inMemory = fields
    .all('tmpfs')
    .flatMap(({ tree, at }) =>
      (tree.text === null ? tree.items : [tree]).map((item) =>
        parseTmpfsMount(fields.fill(item.text ?? '').text, at(item)),
      ),
    );
  // A later file's mount replaces an earlier one with the same target.
  return [...new Map([...mounts, ...inMemory].map((mount) => [mount.target, mount])).values()];
}

function longMount(item: YamlTree, place: FileLocation, fields: ServiceFields): ContainerMount {
  const text = (key: string) => fields.fill(item.at(key).text ?? '').text;
  const source = text('source') || text('src');
  const target = normalizedPath(text('target') || text('dst') || text('destination'));
  const type = text('type');
  const kind =
    type === 'tmpfs' ? 'scratch' : type === 'bind' || (type === '' && isHostPath(source)) ? 'file' : 'volume';
  const isReadOnly = isYamlTrue(text('read_only'));
  return { ...place, source, target, kind, ...(isReadOnly && { isReadOnly }) };
}

function configsOf(fields: ServiceFields): ContainerMount[] {
  return fields.all('configs').flatMap(({ tree, at }) =>
    tree.items.flatMap((item): ContainerMount[] => {
      const name = item.text ?? item.at('source').text ?? '';
      const config = fields.project.configs.get(name);
      if (config === undefined) return [];
      const target = item.at('target').text ?? `/${name}`;
      const file = config.tree.at('file').text;
      if (file !== null)
        return [{ ...at(item), source: resolveHostPath(config.folder, fields.fill(file).text), target, kind: 'file' }];
      const content = config.tree.at('content');
      const first = content.textLine;
      const lines = (content.text ?? '')
        .split('\n')
        .map((text, i) => Object.assign(fields.fill(text), { line: first + i }));
      return [{ ...at(item), source: name, target, kind: 'configuration', ...(content.exists && { lines }) }];
    }),
  );
}

/** Resolves a host path against the Compose file's folder, unless it is absolute or starts with `~` or a variable. */
function resolveHostPath(folder: string, source: string): string {
  const unix = source.replaceAll('\\', '/');
  return /^(\/|~|[A-Za-z]:|\$)/.test(unix) ? unix : path.join(folder, unix);
}

function environmentOf(fields: ServiceFields, around: FileAccess): LocatedSetting[] {
  const fromFiles = fields.all('env_file').flatMap(({ tree, at, folder }) =>
    (tree.text === null ? tree.items : [tree]).flatMap((item): LocatedSetting[] => {
      const file = resolveHostPath(folder, fields.fill(item.text ?? item.at('path').text ?? '').text);
      const text = around.text(file);
      return text === null ? missingEnvFilePlaceholders(file, at(item)) : parseEnvFile(text, file);
    }),
  );
  const variables = new Map<string, LocatedSetting>();
  for (const { tree, at } of fields.all('environment'))
    for (const [name, item] of tree.entries) {
      if (item.mark === 'reset') variables.delete(name);
      else {
        const line = variableOf(tree.form === 'list' ? null : name, item, fields);
        variables.set(line.key, { ...at(item), ...line });
      }
    }
  // Keep the last definition of each variable, and the placeholders for missing `env_file`s, in their original order.
  // The order shows which variables a missing file may override.
  const lines = [...fromFiles, ...variables.values()];
  const last = new Map(lines.map((line) => [line.key, line]));
  return lines.filter((line) => line.unseenSource !== undefined || last.get(line.key) === line);
}

/** Parses one `environment` entry. `name` is null in the list form, `NAME=value`. */
function variableOf(name: string | null, item: YamlTree, fields: ServiceFields) {
  const [, key, text] =
    name === null ? (/^([^=]+)(?:=(.*))?$/s.exec(item.text ?? '') ?? ['', '']) : ['', name, item.text ?? undefined];
  // A variable without a value is inherited from the shell that runs Compose.
  const { text: value, isUnresolved } =
    text === undefined ? { text: `$${key}`, isUnresolved: true } : fields.fill(text);
  return { key: key.trim(), value, ...(isUnresolved && { isUnresolved }) };
}

function namesOf(fields: ServiceFields): string[] {
  const networks = fields.all('networks').flatMap(({ tree }) => tree.entries.map(([, network]) => network));
  const inNetworks = networks.flatMap((network) =>
    [...network.at('aliases').items, network.at('ipv4_address'), network.at('ipv6_address')].map(({ text }) => text),
  );
  const names = [fields.text('container_name'), fields.text('hostname'), ...inNetworks];
  return [fields.service.name, ...names.flatMap((name) => (name === null ? [] : [fields.fill(name).text]))];
}

/** The name of the service's first network, in the form that `DockerFacts.network` describes. */
function networkOf(fields: ServiceFields): string {
  const networkNames = fields
    .all('networks')
    .flatMap(({ tree }) =>
      tree.form === 'map' ? tree.entries.map(([key]) => key) : tree.items.map(({ text }) => text),
    );
  const key = networkNames[0] ?? 'default';
  const { name, networks } = fields.project;
  const network = networks.get(key);
  const given = network?.at('name').text ?? null;
  if (given !== null) return fields.fill(given).text;
  if (network !== undefined && isExternalNetwork(network)) return key;
  return `${name === null ? '' : fields.fill(name).text}_${key}`;
}

/**
 * The subnets of the project's bridge networks. Other drivers, such as macvlan, share their subnet with other hosts.
 */
function subnetsOf(fields: ServiceFields): Subnet[] {
  return [...fields.project.networks.values()]
    .filter((network) => !isExternalNetwork(network) && (network.at('driver').text ?? 'bridge') === 'bridge')
    .flatMap((network) => network.at('ipam', 'config').items)
    .map((item) => ({
      cidr: fields.fill(item.at('subnet').text ?? '').text,
      gateway: fields.fill(item.at('gateway').text ?? '').text || null,
    }));
}

const namesByProject = new WeakMap<ComposeProject, readonly string[]>();

function neighboursOf(fields: ServiceFields): readonly string[] {
  const { project } = fields;
  if (!namesByProject.has(project)) {
    const names = project.services.flatMap((service) => namesOf(new ServiceFields(service, project)));
    namesByProject.set(project, [...new Set([...names, 'host.docker.internal'])]);
  }
  const all = namesByProject.get(project)!;
  const links = fields
    .all('links')
    .flatMap(({ tree }) => tree.items.flatMap(({ text }) => text?.split(':').at(-1) ?? []));
  const hosts = fields
    .all('extra_hosts')
    .flatMap(({ tree }) =>
      tree.entries.flatMap(([name, item]) => (tree.items.length > 0 ? (item.text?.split(/[:=]/)[0] ?? []) : name)),
    );
  return links.length + hosts.length === 0 ? all : [...new Set([...all, ...links, ...hosts])];
}

function dependenciesOf(fields: ServiceFields): string[] {
  const waited = fields
    .all('depends_on')
    .flatMap(({ tree }) =>
      tree.items.length > 0 ? tree.items.flatMap(({ text }) => text ?? []) : tree.entries.map(([name]) => name),
    );
  const links = fields.all('links').flatMap(({ tree }) => tree.items.flatMap(({ text }) => text?.split(':')[0] ?? []));
  return [...waited, ...links];
}
