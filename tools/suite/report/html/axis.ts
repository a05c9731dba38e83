import type { TimeSpan } from '../lanes.ts';

/** The period that a timeline shows. Its times count from `originMs`, the start of the scenario. */
export interface Axis extends TimeSpan {
  readonly originMs: number;
}

/** The position of a time on the axis, in percent. */
export function share(atMs: number, { fromMs, toMs }: TimeSpan): number {
  return rounded(Math.min(100, Math.max(0, ((atMs - fromMs) / (toMs - fromMs)) * 100)));
}

export function rounded(percent: number): number {
  return Math.round(percent * 100) / 100;
}

export function seconds(atMs: number, { originMs }: Axis): string {
  return ((atMs - originMs) / 1000).toFixed(2);
}
