import path from 'node:path';
import { z } from 'zod';
import { readYaml } from '../../../base/input/yaml-file.ts';
import { projectRoot } from '../../../base/paths/project-root.ts';
import { type SourceChange, sourceChange } from '../source-changes.ts';

const harmsFile = z.strictObject({
  probes: z.array(sourceChange),
  harms: z.record(z.string(), z.array(sourceChange).min(1)),
});

export interface HarmfulServer {
  /** That of its harm in the table. */
  readonly name: string;
  readonly changes: readonly SourceChange[];
}

export function harmfulServers(): HarmfulServer[] {
  const { probes, harms } = readYaml(path.join(projectRoot, 'matrix/harms.yaml'), harmsFile);
  return Object.entries(harms).map(([name, changes]) => ({ name, changes: [...probes, ...changes] }));
}
