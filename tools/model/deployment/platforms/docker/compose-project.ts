import path from 'node:path';
import { inputLimits } from '../../../../base/input/input-limits.ts';
import type { ComposeLayer } from './compose-layer.ts';
import {
  type ComposeFileSet,
  isDefaultComposeFile,
  type OpenComposeFile,
  defaultOverrideIn,
  groupComposeFiles,
} from './compose-files.ts';
import { type ComposeVariables, parseEnvFile } from './compose-variables.ts';
import type { FileAccess } from '../reader.ts';
import type { ComposeCall, UncheckedInput, SourceText } from '../workload.ts';
import { readYamlTrees, type YamlTree } from '../yaml-tree.ts';
import type { ScriptComposeCall } from './compose-calls.ts';

export interface ComposeService {
  readonly name: string;
  readonly layers: readonly ComposeLayer[];
}

/** A Compose project: the merged content of the files that one `docker compose up` reads. */
export interface ComposeProject {
  readonly path: string;
  readonly services: readonly ComposeService[];
  readonly configs: ReadonlyMap<string, ComposeLayer>;
  readonly variables: ComposeVariables;
  readonly call: ComposeCall;
  /** The project name from the Compose command or the files; null if it defaults to the folder's name. */
  readonly name: string | null;
  readonly networks: ReadonlyMap<string, YamlTree>;
  readonly volumes: ReadonlyMap<string, YamlTree>;
  /** True if one of the project's networks is external, and so may contain containers from outside the project. */
  readonly hasOutsideNetwork: boolean;
}

export function readComposeProjects(files: readonly SourceText[], around: FileAccess) {
  const leftOut: UncheckedInput[] = [];
  const layers = new Map<string, ComposeLayer | null>();
  const open = (file: string, given?: SourceText): ComposeLayer | null => {
    const key = path.normalize(file);
    if (!layers.has(key)) {
      const layer = given === undefined ? parseNamed(file, around) : parse(given);
      if ('why' in layer) leftOut.push(layer);
      layers.set(key, 'why' in layer ? null : layer);
    }
    return layers.get(key)!;
  };
  const parsed = files.flatMap((file) => open(file.path, file) ?? []);
  const included = new Set(parsed.flatMap((layer) => [...includes(layer), ...extendedFiles(layer)]));
  const topLayers = parsed.filter((layer) => !included.has(path.normalize(layer.path)));
  const projects = [...Map.groupBy(topLayers, ({ folder }) => folder).values()].flatMap((files) => {
    const together = groupComposeFiles(files, around, open);
    leftOut.push(...together.leftOut);
    return together.sets.map((set) => projectOf(withOverride(set, around, open), set.call, around, open));
  });
  return { projects, leftOut };
}

function parse({ path: file, text, isNamed }: SourceText): ComposeLayer | UncheckedInput {
  const trees = readYamlTrees(text);
  if ('why' in trees) {
    const isTemplate = /\{\{|\{%/.test(text.split('\n')[trees.line - 1] ?? '');
    const why = isTemplate ? 'it is a template: pass the file that it generates' : `invalid YAML: ${trees.why}`;
    return { path: file, line: trees.line, why, isUnresolved: true };
  }
  const [tree] = trees;
  if (tree === undefined) return { path: file, line: 1, why: 'an empty file' };
  return { tree, path: file, folder: path.dirname(file), ...(isNamed && { isNamed }) };
}

function parseNamed(file: string, around: FileAccess): ComposeLayer | UncheckedInput {
  const text = around.text(file);
  if (text !== null) return parse({ path: file, text });
  return {
    path: file,
    line: 1,
    why: 'a Compose project needs it, but it is missing or cannot be read',
    isUnresolved: true,
  };
}

/** Adds the default override file to a lone main file, as Compose does unless it is called with `-f`. */
function withOverride(
  { layers: set, call }: ComposeFileSet,
  around: FileAccess,
  open: OpenComposeFile,
): readonly ComposeLayer[] {
  const [main] = set;
  const beside =
    set.length === 1 && call.files.length === 0 && isDefaultComposeFile(main!.path)
      ? defaultOverrideIn(main!.folder, around)
      : null;
  const override = beside === null ? null : open(beside);
  return override === null ? set : [main!, override];
}

function projectOf(
  layers: readonly ComposeLayer[],
  call: ScriptComposeCall,
  around: FileAccess,
  open: OpenComposeFile,
): ComposeProject {
  const all = withIncluded(layers, open, new Set(layers));
  const [main] = layers as [ComposeLayer];
  const envFiles = call.envFiles.length > 0 ? call.envFiles : [path.join(main.folder, '.env')];
  const fromFiles = envFiles.flatMap((file) => parseEnvFile(around.text(file) ?? '', file));
  const variables = new Map([
    ...fromFiles.map(({ key, value }) => [key, value] as const),
    ...Object.entries(call.env).filter(([, value]) => !/[$`]/.test(value)),
  ]);
  const byName = new Map<string, ComposeLayer[]>();
  for (const layer of all)
    for (const [name, serviceLayer] of servicesIn(layer)) {
      if (serviceLayer.tree.mark === 'reset') byName.delete(name);
      else byName.set(name, [...(byName.get(name) ?? []), ...extended(serviceLayer, layer, open)]);
    }
  const networks = all.flatMap(({ tree }) => tree.at('networks').entries);
  return {
    path: main.path,
    services: [...byName].map(([name, serviceLayers]) => ({ name, layers: serviceLayers })),
    configs: new Map(
      all.flatMap((layer) => layer.tree.at('configs').entries.map(([name, tree]) => [name, { ...layer, tree }])),
    ),
    // Assume that Compose is run in the folder of its file.
    variables: new Map([['PWD', '.'], ...variables]),
    call,
    name:
      call.project ??
      variables.get('COMPOSE_PROJECT_NAME') ??
      all.map(({ tree }) => tree.at('name').text).findLast((name) => name !== null) ??
      null,
    networks: new Map(networks),
    volumes: new Map(all.flatMap(({ tree }) => tree.at('volumes').entries)),
    hasOutsideNetwork: networks.some(([, network]) => isExternalNetwork(network)),
  };
}

export function isExternalNetwork(network: YamlTree): boolean {
  return network.at('external').exists && !/^(false|no?|off)$/i.test(network.at('external').text ?? '');
}

function servicesIn(layer: ComposeLayer): ReadonlyMap<string, ComposeLayer> {
  return new Map(layer.tree.at('services').entries.map(([name, tree]) => [name, { ...layer, tree }]));
}

function includes({ tree, folder, path: layerPath }: ComposeLayer): string[] {
  return tree.at('include').items.flatMap((item) => {
    const named = item.at('path');
    const texts = [item.text, named.text, ...named.items.map(({ text }) => text)];
    const files = texts.flatMap((text) => (text === null ? [] : [path.join(folder, text)]));
    return files.filter((file) => file !== path.normalize(layerPath));
  });
}

/**
 * Returns the Compose files that this file references with `extends`. Those files are not treated as separate projects.
 */
function extendedFiles(layer: ComposeLayer): string[] {
  return [...servicesIn(layer).values()].flatMap(({ tree, folder, path: layerPath }) => {
    const file = tree.at('extends', 'file').text;
    return file === null || path.join(folder, file) === path.normalize(layerPath) ? [] : [path.join(folder, file)];
  });
}

/**
 * Returns the Compose files together with the files that they `include`, recursively. A file appears only once, even if
 * several others include it.
 */
function withIncluded(layers: readonly ComposeLayer[], open: OpenComposeFile, seen: Set<ComposeLayer>): ComposeLayer[] {
  return layers.flatMap((layer) => {
    const below = [...new Set(includes(layer).flatMap((file) => open(file) ?? []))].filter(
      (includedLayer) => !seen.has(includedLayer),
    );
    for (const includedLayer of below) seen.add(includedLayer);
    return [...withIncluded(below, open, seen), layer];
  });
}

/** The layers that a service inherits through `extends`, followed by its own. `depth` guards against cycles. */
function extended(layer: ComposeLayer, file: ComposeLayer, open: OpenComposeFile, depth = 0): ComposeLayer[] {
  const from = layer.tree.at('extends');
  const name = from.text ?? from.at('service').text;
  if (name === null || depth === inputLimits.nesting) return [layer];
  const other = from.at('file').text;
  const source = other === null ? file : open(path.join(file.folder, other));
  const tree = source?.tree.at('services', name);
  return tree?.exists ? [...extended({ ...source!, tree }, source!, open, depth + 1), layer] : [layer];
}
