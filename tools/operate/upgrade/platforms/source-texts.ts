import path from 'node:path';
import type { Deployment } from '../../../model/deployment/deployment.ts';
import { InputFiles } from '../../../model/deployment/read/input-files.ts';
import { environmentFiles } from '../../../model/deployment/platforms/shell/environment-files.ts';
import { isSystemdUnit } from '../../../model/deployment/platforms/shell/script-text.ts';

/** The contents of the files that start servers, keyed by their paths as given. */
export type SourceTexts = ReadonlyMap<string, string>;

/**
 * Reads the files that a runbook may have to edit.
 * @param base the folder against which relative paths are resolved
 */
export function readSourceTexts({ files, workloads }: Deployment, base: string): SourceTexts {
  const input = new InputFiles(base);
  const ofContainers = workloads.flatMap((workload) =>
    [workload, workload.imageAt, workload.command, ...workload.mounts, ...workload.environment].flatMap(
      (place) => place?.path ?? [],
    ),
  );
  const scripts = new Set(files.flatMap(({ facts }) => facts.start?.path ?? []));
  const unitFiles = [...new Set([...scripts].map((script) => path.dirname(script)))].flatMap((folder) =>
    input.names(folder).flatMap((name) => (isSystemdUnit(name) ? [path.join(folder, name)] : [])),
  );
  const environments = unitFiles.flatMap((unit) =>
    environmentFiles(unit, input.text(unit) ?? '').flatMap(({ candidates }) => candidates),
  );
  return new Map(
    [...new Set([...ofContainers, ...scripts, ...unitFiles, ...environments])].flatMap((file) => {
      const text = input.text(file);
      return text === null ? [] : [[file, text.replaceAll(/\r\n?/g, '\n')] as const];
    }),
  );
}

const lines = new WeakMap<SourceTexts, Map<string, readonly string[]>>();

/**
 * Returns the lines of a file, or an empty list if it was not read. The result is cached, since one file may define all
 * servers.
 */
export function sourceLines(sources: SourceTexts, file: string): readonly string[] {
  const known = lines.get(sources) ?? new Map<string, readonly string[]>();
  if (!known.has(file)) lines.set(sources, known.set(file, sources.get(file)?.split('\n') ?? []));
  return known.get(file)!;
}

const units = new WeakMap<SourceTexts, ReadonlyMap<string, readonly (readonly [string, string])[]>>();

/** The paths and texts of the systemd units in a folder. */
export function unitsIn(sources: SourceTexts, folder: string): readonly (readonly [string, string])[] {
  if (!units.has(sources)) {
    const all = [...sources].filter(([name]) => isSystemdUnit(name));
    units.set(
      sources,
      Map.groupBy(all, ([name]) => path.dirname(name)),
    );
  }
  return units.get(sources)!.get(folder) ?? [];
}
