import path from 'node:path';
import { z } from 'zod';
import { readYaml } from '../../../base/input/yaml-file.ts';
import { projectRoot } from '../../../base/paths/project-root.ts';
import { type SourceChange, sourceChange } from '../source-changes.ts';

const harmsFile = z.strictObject({
  probes: z.array(sourceChange),
  harms: z.record(z.string(), z.array(sourceChange).min(1)),
});

const independentFile = z.record(
  z.string(),
  z.strictObject({ harm: z.string(), changes: z.array(sourceChange).min(1) }),
);

export interface HarmfulServer {
  /** The name of its harm. */
  readonly name: string;
  readonly changes: readonly SourceChange[];
}

const read = <Schema extends z.ZodType>(file: string, schema: Schema) =>
  readYaml(path.join(projectRoot, 'matrix', file), schema);

export function harmfulServers(): HarmfulServer[] {
  const { probes, harms } = read('harms.yaml', harmsFile);
  return Object.entries(harms).map(([name, changes]) => ({ name, changes: [...probes, ...changes] }));
}

/** The harms whose author had not seen the checks. */
export function independentHarmfulServers(): HarmfulServer[] {
  const { probes } = read('harms.yaml', harmsFile);
  const harms = Object.entries(read('independent-harms.yaml', independentFile));
  return harms.map(([name, { changes }]) => ({ name, changes: [...probes, ...changes] }));
}
