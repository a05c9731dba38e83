import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { migrateEvent } from '../../../lab/run/migration/timeline.ts';
import type { ElectionCause, LoggedMasterTerm } from '../timeline/terms.ts';
import type { Incident } from '../explain.ts';
import type { TimedEvent, ControllerRecordEvent } from '../../../lab/judge/history/events.ts';

interface SeenMaster {
  readonly group: string;
  readonly epoch: number;
  /** The name of the master's process. */
  readonly master: string;
  readonly atMs: number;
  /** Null if no action of the lab preceded the election. */
  readonly cause: ElectionCause | null;
  /** Whether a process that may hold a controller had ended shortly before. */
  readonly afterRestart: boolean;
}

const causes: Readonly<Record<string, ElectionCause>> = {
  killed: 'ended',
  terminated: 'ended',
  'power-loss': 'ended',
  paused: 'silent',
  disconnected: 'silent',
};
/** An election is attributed to a fault that began at most this long before it. */
const afterFaultMs = 20_000;
/** A controller that was stopped needs at most this long to restart and elect a master. */
const restartMs = 40_000;

/** Returns every master of every group from the lab's own timeline, with what the lab did to the previous master. */
function mastersSeen(folder: string): SeenMaster[] {
  const lines = readFileSync(path.join(folder, 'timeline.ndjson'), 'utf8').trimEnd().split('\n');
  const events = lines.map((line) => migrateEvent(JSON.parse(line) as object));
  const seen: SeenMaster[] = [];
  for (const event of events) {
    if (!isOfMaster(event)) continue;
    const { group, masterEpoch: epoch, master, atMs } = event;
    const before = seen.filter((seenEvent) => seenEvent.group === group);
    // Controllers restored from older data report an earlier master again; that is not an election.
    if (before.some((seenEvent) => seenEvent.epoch === epoch && seenEvent.master === master)) continue;
    const former = before.at(-1)?.master;
    const isFirst = epoch === 1 || former === undefined || former === master;
    const cause = isFirst ? null : causeOf(events, event, former);
    const afterRestart = events.some(
      (event) =>
        event.kind === 'process' &&
        /^(controller|namesrv)-/.test(event.process) &&
        event.what.startsWith('ended') &&
        event.atMs <= atMs &&
        event.atMs > atMs - restartMs,
    );
    seen.push({ group, epoch, master, atMs, cause, afterRestart });
  }
  return seen;
}

function isOfMaster(event: TimedEvent): event is TimedEvent<ControllerRecordEvent> & { readonly master: string } {
  return event.kind === 'record' && event.master !== null;
}

function causeOf(
  events: readonly TimedEvent[],
  { group, atMs }: TimedEvent<ControllerRecordEvent>,
  former: string,
): ElectionCause | null {
  const near = events.filter((event) => event.atMs <= atMs && event.atMs > atMs - afterFaultMs);
  if (near.some((seenEvent) => seenEvent.kind === 'request' && seenEvent.group === group)) return 'asked';
  const fault = near.findLast(
    (seenEvent) => seenEvent.kind === 'fault' && seenEvent.what === 'begins' && seenEvent.server === former,
  );
  if (fault !== undefined && fault.kind === 'fault') return causes[fault.fault] ?? null;
  return near.some(
    (seenEvent) => seenEvent.kind === 'process' && seenEvent.process === former && seenEvent.what.startsWith('ended'),
  )
    ? 'ended'
    : null;
}

/**
 * Returns the name of the broker with this address. In scenarios, either the host is the name or the port identifies
 * the broker.
 */
function nameOf(folder: string, address: string): string {
  const [host, port] = address.split(':') as [string, string];
  const line = new RegExp(`^listenPort=${port}$`, 'm');
  const file = globSync('broker-*.conf', { cwd: folder }).find((conf) =>
    line.test(readFileSync(path.join(folder, conf), 'utf8')),
  );
  return file === undefined ? host : path.basename(file, '.conf');
}

const hourMs = 60 * 60 * 1000;

/** Returns the time difference modulo whole hours, because logs do not state their time zone. */
function apartMs(term: LoggedMasterTerm, atMs: number): number {
  const ms = Math.abs(term.atMs - atMs) % hourMs;
  return Math.min(ms, hourMs - ms);
}

/**
 * Asserts that the masters, times and causes derived from a scenario's logs match the lab's own timeline in `folder`.
 * Returns the number of causes compared.
 */
export function assertMatchesLabTimeline(incident: Incident, folder: string): number {
  const seen = mastersSeen(folder);
  for (const { group, epoch, master, atMs, cause, afterRestart } of seen) {
    const terms = incident.groups.find(({ name }) => name === group)?.terms ?? [];
    // An epoch can occur twice, because controllers that lost their data restart at epoch 1. Take the nearest in time.
    const [term] = terms.filter((term) => term.epoch === epoch).sort((a, b) => apartMs(a, atMs) - apartMs(b, atMs));
    const about = `${group}, epoch ${epoch}`;
    assert.ok(term !== undefined, `${about}: missing`);
    assert.equal(nameOf(folder, term.master), master, about);
    assert.ok(apartMs(term, atMs) < 3000, `${about}: ${apartMs(term, atMs)} ms apart`);
    // A controller that was down when the master ended knows only that it has had no heartbeat.
    if (afterRestart && cause === 'ended' && term.cause === 'new controller') continue;
    if (cause !== null) assert.equal(term.cause, cause, `${about}: ${term.why}`);
  }
  return seen.filter(({ cause }) => cause !== null).length;
}
