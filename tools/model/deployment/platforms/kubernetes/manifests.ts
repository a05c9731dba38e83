import path from 'node:path';
import { shellQuoted } from '../../../../base/text/own-command.ts';
import type { ReaderResult, FileLocation, SourceText } from '../workload.ts';
import { readYamlTrees, type YamlTree } from '../yaml-tree.ts';

export interface KubernetesResource extends FileLocation {
  readonly apiVersion: string;
  readonly kind: string;
  readonly name: string;
  /** Null if the namespace is left to the command that applies the manifest. */
  readonly namespace: string | null;
  readonly tree: YamlTree;
}

/** Matches Helm template syntax, but not a plain `{{ name }}` placeholder. */
const helmSyntaxPattern =
  /\{\{-?\s*(\/\*|\.(Values|Release|Chart|Files|Capabilities)\b|\$|(include|template|define|if|range|with|end|toYaml|tpl|printf|default)\b)/;
const rocketMqPattern = /rocketmq|mqbroker|mqnamesrv|namesrv/i;

/**
 * Whether the file is a kustomization. Kustomize recognizes that file by name, so `apiVersion` and `kind` are optional
 * in it.
 */
const isKustomization = (file: string) => /^kustomization\.ya?ml$/.test(path.basename(file));

export function isManifest({ path: file, text }: SourceText): boolean {
  if (isKustomization(file)) return true;
  return (
    /\.(ya?ml|json)$/i.test(file) &&
    /^[^\S\r\n]*["']?apiVersion["']?\s*:/m.test(text) &&
    /["']?kind["']?\s*:/.test(text)
  );
}

export function isHelmValuesFile({ path: file, text }: SourceText): boolean {
  return (
    /(^|[-_.])values[\w.-]*\.ya?ml$/i.test(path.basename(file)) &&
    !/^services\s*:/m.test(text) &&
    rocketMqPattern.test(text)
  );
}

/** Parses the manifests into resources. Helm files and invalid YAML are returned in `leftOut`. */
export function readManifests(files: readonly SourceText[]): {
  resources: KubernetesResource[];
  leftOut: ReaderResult['leftOut'][number][];
} {
  const resources: KubernetesResource[] = [];
  const leftOut: ReaderResult['leftOut'][number][] = [];
  const charts = new Set<string>();
  for (const file of files) {
    if (isHelmValuesFile(file)) {
      const why = `values of a Helm chart. Render it with them: helm template <chart> -f ${shellQuoted(file.path)} > rendered.yaml`;
      if (!charts.has(shellQuoted(path.dirname(file.path))))
        leftOut.push({ path: file.path, line: 1, why, isUnresolved: true });
      continue;
    }
    const template = helmSyntaxPattern.exec(file.text);
    if (template !== null) {
      const chart = chartOf(file.path);
      if (charts.has(chart) || !rocketMqPattern.test(file.text)) continue;
      charts.add(chart);
      const line = file.text.slice(0, template.index).split('\n').length;
      leftOut.push({
        path: file.path,
        line,
        why: `a Helm template. Render the chart first: helm template ${chart} > rendered.yaml`,
        isUnresolved: true,
      });
      continue;
    }
    const trees = readYamlTrees(file.text);
    if ('why' in trees) {
      if (rocketMqPattern.test(file.text))
        leftOut.push({ path: file.path, line: trees.line, why: `invalid YAML: ${trees.why}`, isUnresolved: true });
      continue;
    }
    const fileResources = trees.flatMap((tree) => resourcesOf(tree, file.path));
    resources.push(...fileResources);
    leftOut.push(...fileResources.flatMap((resource) => misspeltKind(resource) ?? []));
  }
  return { resources, leftOut };
}

const kinds = ['ConfigMap', 'Secret', 'StatefulSet', 'Deployment', 'DaemonSet', 'Pod', 'Service', 'Job'];

/**
 * Reports a resource whose `kind` differs from a known kind only in case or stray characters. Returns null for any
 * other resource.
 */
function misspeltKind({ path: file, kind, tree }: KubernetesResource): ReaderResult['leftOut'][number] | null {
  const plain = kind.normalize('NFKC').replace(/\W+$/, '').toLowerCase();
  const meant = kinds.find((known) => known.toLowerCase() === plain);
  if (meant === undefined || meant === kind) return null;
  return {
    path: file,
    line: tree.at('kind').line,
    why: `Kubernetes has no kind ${kind}: write ${meant}`,
    isUnresolved: true,
  };
}

function resourcesOf(tree: YamlTree, file: string): KubernetesResource[] {
  const kind = tree.at('kind').text ?? (isKustomization(file) ? 'Kustomization' : '');
  const items = tree.at('items').items;
  if (kind.endsWith('List') && items.length > 0) return items.flatMap((item) => resourcesOf(item, file));
  const apiVersion = tree.at('apiVersion').text ?? (isKustomization(file) ? 'kustomize.config.k8s.io/v1beta1' : null);
  if (apiVersion === null || kind === '') return [];
  const metadata = tree.at('metadata');
  const name = metadata.at('name').text ?? metadata.at('generateName').text ?? '';
  return [{ path: file, line: tree.line, apiVersion, kind, name, namespace: metadata.at('namespace').text, tree }];
}

export function mayShareNamespace(
  a: Pick<KubernetesResource, 'namespace'>,
  b: Pick<KubernetesResource, 'namespace'>,
): boolean {
  return a.namespace === null || b.namespace === null || a.namespace === b.namespace;
}

function chartOf(file: string): string {
  const folders = path.dirname(file).split(path.sep);
  const templates = folders.lastIndexOf('templates');
  return templates < 0 ? '<folder of Chart.yaml>' : shellQuoted(folders.slice(0, templates).join(path.sep) || '.');
}
