import { execa } from 'execa';
import { processRegistry } from '../machine/process-registry.ts';
import type { SendMeasurement, MeasureOptions } from './measured-sends.ts';
import { entryPointOptions, fileOf } from '../../base/paths/entry-points.ts';

/** The input of the sending subprocess, passed as JSON in its only argument. */
export interface SendProcessInput extends Omit<MeasureOptions, 'client' | 'serializeType'> {
  readonly namesrvAddrs: readonly string[];
  readonly header: 'JSON' | 'ROCKETMQ';
  /** Processes whose CPU time is measured, by name. */
  readonly pids: Readonly<Record<string, number>>;
}

export interface SubprocessMeasurement extends SendMeasurement {
  /** CPU seconds that each process used over the measured time. */
  readonly cpuSeconds: Readonly<Record<string, number>>;
  readonly ownCpuSeconds: number;
}

const program = fileOf('tools/lab/traffic/sends-program.ts');

/** Runs `measureSends` in a subprocess, so that it does not compete with the caller's event loop. */
export async function measureSendsInSubprocess(order: SendProcessInput): Promise<SubprocessMeasurement> {
  const registry = await processRegistry();
  const args = [...entryPointOptions, program, JSON.stringify(order)];
  const child = execa(process.execPath, args, { stderr: 'inherit' });
  if (child.pid !== undefined) registry.add(child.pid);
  const { stdout } = await child;
  return JSON.parse(stdout) as SubprocessMeasurement;
}
