import path from 'node:path';
import type { PropertyLine } from '../../../../../reference-impl/config/properties.ts';
import { mountSourceOf } from '../docker/container-conf.ts';
import { localFilesForPath } from '../meant-files.ts';
import type { FileAccess } from '../reader.ts';
import type { PodProcess } from './kubernetes-containers.ts';
import { type ConfigMaps, expandPodVariables, type PodTemplate } from './kubernetes-pods.ts';
import { allPodContainers, type GeneratedConf } from './kubernetes-scripts.ts';
import { type MountedEntry, mountedEntries, configMapEntryId } from './kubernetes-volumes.ts';
import { parseEmbeddedConf, roleOfConfigMapEntry } from './manifest-configuration.ts';
import { hasUnresolvedArguments } from '../program.ts';
import { withNamesrvAddr } from '../process-pairs.ts';
import type { FoundConf, LocatedSetting, Workload } from '../workload.ts';
import { isApacheImage } from '../image.ts';
import { sampleSettings } from '../sample-files.ts';

/** Returns the configuration of a pod's RocketMQ process; null if its file is not among the input files. */
export function findPodConf(
  run: PodProcess,
  pods: PodTemplate,
  workload: Workload,
  around: FileAccess,
): FoundConf | null {
  const { text, made, program, role, version } = run;
  const about = { role, version, workload };
  if (text !== null) {
    const written = configMapEntrySource(text, around);
    const writtenKeys = new Set(written.pairs.map(({ key }) => key));
    const pairs = [...written.pairs, ...(run.scripted ?? []).filter(({ key }) => !writtenKeys.has(key))];
    return {
      ...about,
      ...written,
      ...(run.scripted !== null && { isPartial: true }),
      ...(program === null && { rewrittenAt: workload.command ?? workload }),
      pairs: withPodNamesrvAddr(pairs, run, written.path, workload),
    };
  }
  if (made !== null) return scriptGeneratedConf(made, run, workload, around);
  if (program === null) return null;
  const place = { path: workload.path, within: pods.resource.name, line: workload.command?.line ?? workload.line };
  const withoutFile = (pairs: readonly LocatedSetting[]) => ({
    ...about,
    ...place,
    pairs: withPodNamesrvAddr(pairs, run, workload.path, workload),
  });
  if (program.conf === null) return hasUnresolvedArguments(program) ? null : withoutFile([]);
  const { image } = workload.pods!;
  const isOfImage = isApacheImage(image) && mountSourceOf(workload.mounts, program.conf) === null;
  const sample = isOfImage ? sampleSettings(image, withImageHome(program.conf, workload), place.line) : null;
  return sample === null ? besideManifest(program.conf, run, workload, around) : withoutFile(sample);
}

/** Replaces `$ROCKETMQ_HOME` with its value in Apache's image, if a shell expands it and the pod does not set it. */
function withImageHome(conf: string, { command, environment }: Workload): string {
  const script = command?.words.find((word) => word !== conf && word.includes(conf));
  const isSet = environment.some(({ key }) => key === 'ROCKETMQ_HOME') || script?.includes('ROCKETMQ_HOME=');
  return script === undefined || isSet ? conf : conf.replace(/^\$\{?ROCKETMQ_HOME\}?\//, '../');
}

function scriptGeneratedConf(made: GeneratedConf, run: PodProcess, workload: Workload, around: FileAccess): FoundConf {
  const { template, added, line, isPartial } = made;
  const about = { role: run.role, version: run.version, workload, isPartial };
  if (template === null) {
    const place = { path: workload.path, within: run.program!.conf, line };
    return { ...about, ...place, pairs: withPodNamesrvAddr(added, run, workload.path, workload) };
  }
  const written = configMapEntrySource(template, around);
  const ofScript = added.flatMap((pair) => [written.path === workload.path ? pair : { ...pair, path: workload.path }]);
  const replaced = new Set(added.map(({ key }) => key));
  const keptPairs = written.pairs.filter(({ key }) => !replaced.has(key));
  const rewrittenAt = workload.command ?? workload;
  return {
    ...about,
    ...written,
    rewrittenAt,
    pairs: withPodNamesrvAddr([...keptPairs, ...ofScript], run, written.path, workload),
  };
}

/**
 * Looks for the configuration among the input files. This is needed when it is mounted from a hostPath, or from a
 * ConfigMap created with `--from-file`.
 */
function besideManifest(conf: string, run: PodProcess, workload: Workload, around: FileAccess): FoundConf | null {
  const file = fileOf(expandPodVariables(conf, run.variables) ?? conf, workload, around);
  const pairs = file === null ? null : around.pairs(file);
  if (file === null || pairs === null) return null;
  return {
    path: file,
    within: null,
    role: run.role,
    version: run.version,
    workload,
    pairs: withPodNamesrvAddr(pairs, run, file, workload),
  };
}

function fileOf(conf: string, { mounts, path: manifest }: Workload, around: FileAccess): string | null {
  const mounted = mountSourceOf(mounts, conf);
  if (mounted?.mount.kind === 'file') return localFilesForPath(mounted.source, manifest, around)[0] ?? null;
  if (mounted?.mount.kind !== 'configuration') return null;
  const name = path.posix.basename(conf);
  const beside = path.join(path.dirname(manifest), name);
  return around.pairs(beside) === null ? (localFilesForPath(name, manifest, around)[0] ?? null) : beside;
}

function withPodNamesrvAddr(
  pairs: readonly LocatedSetting[],
  run: PodProcess,
  file: string,
  workload: Workload,
): readonly LocatedSetting[] {
  if (run.role !== 'broker') return pairs;
  const { program, words, variables } = run;
  const key = 'namesrvAddr';
  const option = program?.namesrvAddr ? expandPodVariables(program.namesrvAddr, variables) : null;
  const line = words.find(({ text }) => text?.includes(program?.namesrvAddr ?? ''))?.line ?? workload.line;
  const variable = variables.findLast(({ name, value }) => name === 'NAMESRV_ADDR' && value !== null && value !== '');
  const placed = (line: LocatedSetting): LocatedSetting =>
    line.path === file ? { key, value: line.value, line: line.line } : line;
  return withNamesrvAddr(
    pairs,
    option === null ? null : placed({ key, value: option, line, path: workload.path }),
    variable === undefined ? null : placed({ key, value: variable.value!, line: variable.line, path: variable.path }),
  );
}

/** The ids of all ConfigMap entries that the pods mount, from which a script may generate a configuration. */
export function mountedEntryIds(templates: readonly PodTemplate[], maps: ConfigMaps): ReadonlySet<string> {
  const lists = templates.flatMap((pods) =>
    allPodContainers(pods).map((container) => mountedEntries(container, pods, maps)),
  );
  return new Set([...new Set(lists)].flat().map(({ id }) => id));
}

/** The configurations in ConfigMaps that no process reads directly. */
export function unreadConfigurations(
  maps: ConfigMaps,
  read: ReadonlySet<string>,
  ofScripts: ReadonlySet<string>,
  around: FileAccess,
): FoundConf[] {
  return maps.all.flatMap(({ map, entries }) =>
    entries.flatMap(([name, entry]) => {
      const id = configMapEntryId(map, name);
      const role = read.has(id) ? null : roleOfConfigMapEntry(name, entry);
      if (role === null) return [];
      const written = configMapEntrySource({ map, name, entry }, around);
      const ofScript = ofScripts.has(id) && { isPartial: true, rewrittenAt: { path: map.path, line: entry.line } };
      return [{ ...written, role, version: null, workload: null, ...ofScript }];
    }),
  );
}

/**
 * Returns the settings of a ConfigMap entry and the file to which they are attributed. That is a file next to the
 * manifest with the same name and settings if one exists, and otherwise the manifest.
 */
export function configMapEntrySource(
  { map, name, entry }: Pick<MountedEntry, 'map' | 'name' | 'entry'>,
  around: FileAccess,
) {
  const pairs = parseEmbeddedConf(name, entry);
  const file = path.join(path.dirname(map.path), name);
  const same = around.pairs(file);
  if (same !== null && pairsAsText(same) === pairsAsText(pairs)) return { path: file, within: null, pairs: same };
  return { path: map.path, within: name, line: entry.line, pairs };
}

const pairsAsText = (pairs: readonly PropertyLine[]) => pairs.map(({ key, value }) => `${key}=${value}`).join('\n');
