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

/** The value of a `data-period` attribute, from which the page's script filters the log. */
export function periodAttribute({ fromMs, toMs }: TimeSpan, { originMs }: TimelineAxis): string {
  return `${Math.round(fromMs - originMs)} ${Math.round(toMs - originMs)}`;
}

export function secondsFromOriginText(atMs: number, { originMs }: TimelineAxis): string {
  return ((atMs - originMs) / 1000).toFixed(2);
}
