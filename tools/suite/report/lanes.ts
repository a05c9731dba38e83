import type { ScenarioResult } from './types.ts';
import type {
  TimedEvent,
  RouteEvent,
  ControllerRecordEvent,
  LinkEvent,
  ProcessEvent,
} from '../../lab/judge/history/events.ts';

/** A time range, as Unix time in ms. */
export interface TimeSpan {
  readonly fromMs: number;
  readonly toMs: number;
}

export interface TimelineBar extends TimeSpan {
  /** The CSS class, such as `step`, `runs`, `frozen` or `cut`. */
  readonly kind: string;
  /** Shown on the bar if there is room. */
  readonly label: string;
  /** The full description, for the tooltip. */
  readonly text: string;
}

export interface TimelineMark {
  readonly atMs: number;
  readonly kind: string;
  readonly text: string;
}

export interface TimelineLane {
  readonly label: string;
  /** The process that the lane is about. */
  readonly server?: string;
  readonly bars: readonly TimelineBar[];
  readonly marks: readonly TimelineMark[];
}

/**
 * Returns the period that a scenario's timeline covers. It ends with the last step, so that it does not show the
 * cleanup killing the servers.
 */
export function scenarioTimeSpan({ startedMs, durationMs, steps }: ScenarioResult): TimeSpan {
  const executed = steps.filter(({ kind, status }) => kind !== 'Hook' && status !== 'SKIPPED');
  const toMs = executed.at(-1)?.endedMs ?? startedMs + durationMs;
  return { fromMs: startedMs, toMs: Math.max(toMs, startedMs + 1) };
}

export function buildTimelineLanes(
  scenario: ScenarioResult,
  timeline: readonly TimedEvent[],
  span = scenarioTimeSpan(scenario),
): TimelineLane[] {
  const within = timeline.filter(({ atMs }) => atMs < span.toMs);
  const processes = within.filter((event): event is TimedEvent<ProcessEvent> => event.kind === 'process');
  const links = within.filter((event): event is TimedEvent<LinkEvent> => event.kind === 'link');
  const routes = within.filter((event): event is TimedEvent<RouteEvent> => event.kind === 'route');
  const records = within.filter((event): event is TimedEvent<ControllerRecordEvent> => event.kind === 'record');
  const lanes = [
    stepLane(scenario),
    ...ofGroups(records, (events) => [masterLane(events, span), setLane(events, span)]),
    ...ofGroups(routes, (events) =>
      byName(events, ({ namesrv }) => namesrv).map(([name, laneEvents]) => routeLane(name, laneEvents, span)),
    ),
    ...byName(processes, ({ process }) => process).map(([name, events]) => processLane(name, events, span)),
    ...cutLanes(links, span),
  ];
  return lanes.filter(({ bars, marks }) => bars.length + marks.length > 0);
}

function ofGroups<E extends { readonly group: string }>(
  events: readonly E[],
  buildTimelineLanes: (laneEvents: E[]) => TimelineLane[],
): TimelineLane[] {
  const groups = byName(events, ({ group }) => group);
  return groups.flatMap(([group, laneEvents]) =>
    buildTimelineLanes(laneEvents).map(({ label, bars, marks }) => ({
      label: groups.length > 1 ? `${group}: ${label}` : label,
      bars,
      marks,
    })),
  );
}

function stepLane({ steps }: ScenarioResult): TimelineLane {
  const executed = steps.filter(({ kind, status }) => (kind === 'Hook' ? status === 'FAILED' : status !== 'SKIPPED'));
  const bars = executed.map(({ keyword, text, status, endedMs, durationMs }) => ({
    fromMs: endedMs - durationMs,
    toMs: endedMs,
    kind: status === 'PASSED' ? 'step' : 'step broken',
    label: text || 'final audit',
    text: `${text === '' ? 'The final audit' : `${keyword} ${text}`}: ${status.toLowerCase()}`,
  }));
  return { label: 'steps', bars, marks: [] };
}

function masterLane(records: readonly TimedEvent<ControllerRecordEvent>[], span: TimeSpan): TimelineLane {
  const bars = stretches(records, ({ master, masterEpoch }) => `${master} ${masterEpoch}`, span).map(
    ({ first: { master, masterEpoch, controller }, fromMs, toMs }) => ({
      fromMs,
      toMs,
      kind: master === null ? 'nobody' : `replica r${replicaNumberInName(master)}`,
      label: `${master ?? 'none'} · epoch ${masterEpoch}`,
      text: `${controller}: master ${master ?? 'none'}, epoch ${masterEpoch}`,
    }),
  );
  return { label: 'master, epoch', bars, marks: [] };
}

function setLane(records: readonly TimedEvent<ControllerRecordEvent>[], span: TimeSpan): TimelineLane {
  const bars = stretches(records, ({ inSync, syncStateSetEpoch }) => `${inSync.join()} ${syncStateSetEpoch}`, span).map(
    ({ first: { inSync, syncStateSetEpoch }, fromMs, toMs }) => ({
      fromMs,
      toMs,
      kind: 'set',
      label: inSync.map((name) => replicaNumberInName(name)).join(', '),
      text: `in sync: ${inSync.join(', ')}; epoch ${syncStateSetEpoch} of the SyncStateSet`,
    }),
  );
  return { label: 'SyncStateSet', bars, marks: [] };
}

function routeLane(namesrv: string, routes: readonly TimedEvent<RouteEvent>[], span: TimeSpan): TimelineLane {
  const bars = stretches(routes, ({ master, slaves }) => `${master} ${slaves.join()}`, span).map(
    ({ first: { master, slaves }, fromMs, toMs }) => ({
      fromMs,
      toMs,
      kind: master === null ? 'nobody' : `replica r${replicaNumberInName(master)}`,
      label: `${master ?? 'no master'}${slaves.length > 0 ? ` + ${slaves.map(replicaNumberInName).join(', ')}` : ''}`,
      text: `${namesrv} lists master ${master ?? 'none'}, slaves ${slaves.join(', ') || 'none'}`,
    }),
  );
  return { label: `route, ${namesrv}`, bars, marks: [] };
}

function processLane(name: string, events: readonly TimedEvent<ProcessEvent>[], span: TimeSpan): TimelineLane {
  const bars: TimelineBar[] = [];
  const marks: TimelineMark[] = [];
  let state: { readonly kind: string; readonly sinceMs: number } | null = null;
  const enter = (kind: string | null, atMs: number) => {
    if (state !== null) bars.push(processBar(name, state.kind, state.sinceMs, atMs));
    state = kind === null ? null : { kind, sinceMs: atMs };
  };
  for (const { what, isExit, atMs } of events) {
    if (what === 'started') enter('starts', atMs);
    else if (what === 'serves' || what === 'SIGCONT') enter('runs', atMs);
    else if (what === 'SIGSTOP') enter('frozen', atMs);
    else if (isExit) enter(null, atMs);
    if (what === 'started' || what === 'serves') continue;
    marks.push({ atMs, kind: isExit ? 'ended' : what, text: `${name}: ${what}` });
  }
  enter(null, span.toMs);
  return { label: name, server: name, bars, marks };
}

function processBar(name: string, kind: string, fromMs: number, toMs: number): TimelineBar {
  const label = kind === 'frozen' ? 'paused' : '';
  return { fromMs, toMs, kind, label, text: `${name} ${kind === 'frozen' ? 'is paused' : kind}` };
}

const linkStates: Readonly<Record<string, { readonly label: string; readonly sentence: string }>> = {
  blackholed: { label: 'drop everything', sentence: 'drops everything' },
  frozen: { label: 'stalled', sentence: 'is stalled' },
  slowed: { label: 'slow', sentence: 'is slow' },
};

/** The state of a link, as the label of a bar and as the end of a sentence. */
export function linkStateTexts(what: string): (typeof linkStates)[string] {
  return linkStates[what] ?? { label: what, sentence: `is ${what}` };
}

/** Link faults that start and end within this time of each other are drawn as one. */
const togetherMs = 700;
const cutLanesMax = 4;

function cutLanes(links: readonly TimedEvent<LinkEvent>[], span: TimeSpan): TimelineLane[] {
  const lanes: TimelineBar[][] = [];
  for (const bar of cuts(links, span)) {
    const free =
      lanes.find((bars) => bars.at(-1)!.toMs <= bar.fromMs) ?? (lanes.length < cutLanesMax ? null : lanes[0]!);
    if (free) free.push(bar);
    else lanes.push([bar]);
  }
  return lanes.map((bars, i) => ({ label: i === 0 ? 'links' : '', bars, marks: [] }));
}

function cuts(links: readonly TimedEvent<LinkEvent>[], span: TimeSpan): TimelineBar[] {
  const open = new Map<string, { readonly fromMs: number; readonly what: string }>();
  const cut: { readonly path: string; readonly what: string; readonly fromMs: number; readonly toMs: number }[] = [];
  const close = (path: string, toMs: number) => {
    const fault = open.get(path);
    if (fault) cut.push({ path, ...fault, toMs });
    open.delete(path);
  };
  for (const { link, what, atMs } of links) {
    const path = link.join(' to ');
    close(path, atMs);
    if (what !== 'healed') open.set(path, { fromMs: atMs, what });
  }
  for (const path of open.keys()) close(path, span.toMs);
  const faults: (typeof cut)[] = [];
  for (const period of cut.sort((a, b) => a.fromMs - b.fromMs)) {
    const same = faults.find(([first]) => first!.what === period.what && near(first!, period));
    if (same) same.push(period);
    else faults.push([period]);
  }
  return faults.map((group) => ({
    fromMs: group[0]!.fromMs,
    toMs: Math.max(...group.map(({ toMs }) => toMs)),
    kind: 'cut',
    label: `${group.length === 1 ? group[0]!.path : `${group.length} links`} ${linkStateTexts(group[0]!.what).label}`,
    text: `${linkStateTexts(group[0]!.what).label}: ${group.map(({ path }) => path).join('; ')}`,
  }));
}

function near(a: TimeSpan, b: TimeSpan): boolean {
  return Math.abs(a.fromMs - b.fromMs) <= togetherMs && Math.abs(a.toMs - b.toMs) <= togetherMs;
}

/** Merges consecutive events with the same state into periods. The last one lasts until the end of the span. */
function stretches<E extends TimedEvent>(events: readonly E[], stateOf: (event: E) => string, span: TimeSpan) {
  const changes = events.filter((event, i) => i === 0 || stateOf(event) !== stateOf(events[i - 1]!));
  return changes.map((first, i) => ({ first, fromMs: first.atMs, toMs: changes[i + 1]?.atMs ?? span.toMs }));
}

function byName<E>(events: readonly E[], nameOf: (event: E) => string): [string, E[]][] {
  const groups = Map.groupBy(events, nameOf);
  return [...groups].sort(([a], [b]) => a.localeCompare(b));
}

/** Returns the replica number in a broker's name. For example, `broker-a-1` is replica 1. */
export function replicaNumberInName(name: string): string {
  return /\d+$/.exec(name)?.[0] ?? name;
}
