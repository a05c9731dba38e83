import path from 'node:path';
import type { Deployment } from '../../../model/deployment/deployment.ts';
import { InputFiles } from '../../../model/deployment/read/input-files.ts';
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
  const units = [...new Set([...scripts].map((script) => path.dirname(script)))].flatMap((folder) =>
    input.names(folder).flatMap((name) => (isSystemdUnit(name) ? [path.join(folder, name)] : [])),
  );
  const environments = units.flatMap((unit) =>
    environmentFiles(unit, input.text(unit) ?? '').flatMap(({ candidates }) => candidates),
  );
  return new Map(
    [...new Set([...ofContainers, ...scripts, ...units, ...environments])].flatMap((file) => {
      const text = input.text(file);
      return text === null ? [] : [[file, text.replaceAll(/\r\n?/g, '\n')] as const];
    }),
  );
}

/**
 * Returns a unit's `EnvironmentFile` paths, each with the places where a copy may be: next to the unit, or under a copy
 * of the root folder.
 */
export function environmentFiles(unit: string, text: string): { pathOnHost: string; candidates: string[] }[] {
  return [...text.matchAll(/^\s*EnvironmentFile\s*=\s*-?(\S+)/gm)].map(([, file]) => ({
    pathOnHost: file!,
    candidates: [path.basename(file!), `.${file}`, `../../..${file}`].map((own) => path.join(path.dirname(unit), own)),
  }));
}
