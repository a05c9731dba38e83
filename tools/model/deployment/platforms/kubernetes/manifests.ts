import path from 'node:path';
import { quoted } from '../../../../base/text/own-command.ts';
import type { Found, Place, SourceText } from '../workload.ts';
import { readYamlTrees, type YamlTree } from '../yaml-tree.ts';

/** One resource of Kubernetes, as a manifest has it. */
export interface Resource extends Place {
  readonly apiVersion: string;
  readonly kind: string;
  readonly name: string;
  /** Null when the command that applies it decides. */
  readonly namespace: string | null;
  readonly tree: YamlTree;
}

/** Template syntax of Helm, which no placeholder in a value has. */
const helm =
  /\{\{-?\s*(\/\*|\.(Values|Release|Chart|Files|Capabilities)\b|\$|(include|template|define|if|range|with|end|toYaml|tpl|printf|default)\b)/;
const ofRocketMq = /rocketmq|mqbroker|mqnamesrv|namesrv/i;

export function isManifest({ path: file, text }: SourceText): boolean {
  return (
    /\.(ya?ml|json)$/i.test(file) &&
    /^[^\S\r\n]*["']?apiVersion["']?\s*:/m.test(text) &&
    /["']?kind["']?\s*:/.test(text)
  );
}

/** What a Helm chart for RocketMQ is rendered with. */
export function areValues({ path: file, text }: SourceText): boolean {
  return (
    /(^|[-_.])values[\w.-]*\.ya?ml$/i.test(path.basename(file)) && !/^services\s*:/m.test(text) && ofRocketMq.test(text)
  );
}

/** Every resource of the manifests, and those files that cannot be read as they are. */
export function readManifests(files: readonly SourceText[]): {
  resources: Resource[];
  leftOut: Found['leftOut'][number][];
} {
  const resources: Resource[] = [];
  const leftOut: Found['leftOut'][number][] = [];
  const charts = new Set<string>();
  for (const file of files) {
    if (areValues(file)) {
      const why = `values of a Helm chart. Render it with them: helm template <chart> -f ${quoted(file.path)} > rendered.yaml`;
      if (!charts.has(quoted(path.dirname(file.path)))) leftOut.push({ path: file.path, line: 1, why });
      continue;
    }
    const template = helm.exec(file.text);
    if (template !== null) {
      const chart = chartOf(file.path);
      if (charts.has(chart) || !ofRocketMq.test(file.text)) continue;
      charts.add(chart);
      const line = file.text.slice(0, template.index).split('\n').length;
      leftOut.push({
        path: file.path,
        line,
        why: `a Helm template. Render the chart first: helm template ${chart} > rendered.yaml`,
      });
      continue;
    }
    const trees = readYamlTrees(file.text);
    if ('why' in trees) {
      if (ofRocketMq.test(file.text))
        leftOut.push({ path: file.path, line: trees.line, why: `invalid YAML: ${trees.why}` });
      continue;
    }
    const own = trees.flatMap((tree) => resourcesOf(tree, file.path));
    resources.push(...own);
    leftOut.push(...own.flatMap((resource) => misspeltKind(resource) ?? []));
  }
  return { resources, leftOut };
}

/** Kinds that are read here, as Kubernetes writes them. */
const kinds = ['ConfigMap', 'Secret', 'StatefulSet', 'Deployment', 'DaemonSet', 'Pod', 'Service', 'Job'];

/** A kind in other letters than Kubernetes takes; null for all others. */
function misspeltKind({ path: file, kind, tree }: Resource): Found['leftOut'][number] | null {
  const plain = kind.normalize('NFKC').replace(/\W+$/, '').toLowerCase();
  const meant = kinds.find((known) => known.toLowerCase() === plain);
  if (meant === undefined || meant === kind) return null;
  return { path: file, line: tree.at('kind').line, why: `Kubernetes has no kind ${kind}: write ${meant}` };
}

function resourcesOf(tree: YamlTree, file: string): Resource[] {
  const kind = tree.at('kind').text ?? '';
  const items = tree.at('items').items;
  if (kind.endsWith('List') && items.length > 0) return items.flatMap((item) => resourcesOf(item, file));
  const apiVersion = tree.at('apiVersion').text;
  if (apiVersion === null || kind === '') return [];
  const metadata = tree.at('metadata');
  const name = metadata.at('name').text ?? metadata.at('generateName').text ?? '';
  return [{ path: file, line: tree.line, apiVersion, kind, name, namespace: metadata.at('namespace').text, tree }];
}

/** Resources of one namespace see each other; without one they go where the others go. */
export function sameNamespace(a: Pick<Resource, 'namespace'>, b: Pick<Resource, 'namespace'>): boolean {
  return a.namespace === null || b.namespace === null || a.namespace === b.namespace;
}

/** Folder of the chart that a template belongs to, as a command takes it. */
function chartOf(file: string): string {
  const folders = path.dirname(file).split(path.sep);
  const templates = folders.lastIndexOf('templates');
  return templates < 0 ? '<folder of Chart.yaml>' : quoted(folders.slice(0, templates).join(path.sep) || '.');
}
