import type { TimeSpan } from '../lanes.ts';

/** The period that a timeline shows. Displayed times are relative to `originMs`, the start of the scenario. */
export interface TimelineAxis extends TimeSpan {
  readonly originMs: number;
}

/** The position of a time on the axis, in percent. */
export function percentOnAxis(atMs: number, { fromMs, toMs }: TimeSpan): number {
  return roundPercent(Math.min(100, Math.max(0, ((atMs - fromMs) / (toMs - fromMs)) * 100)));
}

export function roundPercent(percent: number): number {
  return Math.round(percent * 100) / 100;
}

export function secondsFromOriginText(atMs: number, { originMs }: TimelineAxis): string {
  return ((atMs - originMs) / 1000).toFixed(2);
}
