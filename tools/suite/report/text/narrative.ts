// Describes what happened in a scenario, for runs with so few scenarios that each can be read.
import type { SendAttempt } from '../../../lab/judge/history/ledger.ts';
import { masterTerms } from '../../../lab/judge/history/master-terms.ts';
import { type FaultName, faults } from '../../../lab/faults/faults.ts';
import { type AuditEnding, auditEndings } from '../../../lab/settings/endings.ts';
import { secondsText } from '../../../base/text/units.ts';
import type { ScenarioEvidence } from '../evidence.ts';
import type { RunReport, ScenarioResult } from '../types.ts';
import { messageCountsText } from './message-account.ts';
import type { TimedEvent } from '../../../lab/judge/history/events.ts';
import { auditNotes } from '../../../lab/run/notes.ts';

const scenariosMost = 3;
const eventsMost = 12;
/** A running producer sends again at least this often, even if all its sends time out. */
const sendsEveryMs = 4_000;
/**
 * The shortest gap between acknowledgements that counts as an outage. It is longer than the pause between two rounds of
 * sends.
 */
const outageLeastMs = 200;
const slowSendMs = 1_000;

interface NarratedEvent {
  readonly atMs: number;
  readonly text: string;
}

interface WriteOutage extends NarratedEvent {
  /** The length of the outage. Present only if sends were slow but none failed. */
  readonly waitedMs?: number;
}

/**
 * Whether a run is small enough to describe each of its scenarios. A run with a table of failures never is, because the
 * table has its own summary.
 */
export function isSmallEnoughToNarrate({ scenarios, table }: Pick<RunReport, 'scenarios' | 'table'>): boolean {
  return table === undefined && scenarios.length <= scenariosMost;
}

/**
 * Returns lines that describe a scenario: first the cluster, then the faults, new masters and write outages with their
 * times, and finally the final restarts and the message counts.
 */
export function narrativeOf(
  {
    steps,
    startedMs,
    observations,
    messages,
    asked = [],
  }: Pick<ScenarioResult, 'steps' | 'startedMs' | 'observations' | 'messages'> & Partial<Pick<ScenarioResult, 'asked'>>,
  { timeline, attempts }: Pick<ScenarioEvidence, 'timeline' | 'attempts'>,
): string[] {
  const endMs = steps.findLast(({ kind }) => kind !== 'Hook')?.endedMs ?? startedMs;
  const faultMs = timeline.find(({ kind, atMs }) => (kind === 'fault' || kind === 'link') && atMs <= endMs)?.atMs ?? 0;
  const wasBusy = observations.some(({ what }) => what === 'starved');
  const events = [...serverEvents(timeline), ...withEarlyWaitsJoined(writeOutages(attempts), faultMs, wasBusy)]
    .filter(({ atMs }) => atMs <= endMs)
    .sort((a, b) => a.atMs - b.atMs);
  const ended = observations.filter(({ what }) => what === auditNotes.ending);
  const settings = new Set(asked.map(({ key, value }) => `${key}=${value}`));
  return [
    ...serversText(timeline),
    ...(settings.size === 0 ? [] : [`Settings: ${[...settings].join(', ')}.`]),
    ...events.slice(0, eventsMost).map(({ atMs, text }) => `${secondsText(atMs - startedMs).padStart(7)}  ${text}`),
    ...(events.length > eventsMost ? [`… and ${events.length - eventsMost} more, in the timeline of report.html`] : []),
    ...ended.map(({ value }) => `Then, for the final audit, ${auditEndings[value as AuditEnding]}.`),
    ...(messages === undefined ? [] : [`Messages: ${messageCountsText(messages)}.`]),
  ];
}

/** Lists the release on which each server first ran, because many scenarios mix two releases. */
function serversText(timeline: readonly TimedEvent[]): string[] {
  const starts = timeline.flatMap((event) => (event.kind === 'process' && event.release !== undefined ? event : []));
  const first = Array.from(
    Map.groupBy(starts, ({ process }) => process).values(),
    (processStarts) => processStarts[0]!,
  );
  const parts = Array.from(
    Map.groupBy(first, ({ release }) => release),
    ([release, ofRelease]) => `${ofRelease.map(({ process }) => process).join(', ')} on ${release}`,
  );
  return parts.length === 0 ? [] : [`Servers: ${parts.join('; ')}.`];
}

function serverEvents(timeline: readonly TimedEvent[]): NarratedEvent[] {
  const groups = new Set(timeline.flatMap((event) => (event.kind === 'record' ? event.group : [])));
  const masters = [...groups].flatMap((group) =>
    masterTerms(timeline, group).map(({ broker, seenMs }, i) => ({
      atMs: seenMs,
      text: `${broker} ${i === 0 ? 'is the master' : 'takes over as master'}`,
    })),
  );
  const injected = timeline
    .filter((event) => event.kind === 'fault')
    // If several faults of a server end together, report only the last as the server coming back.
    .filter(
      ({ what, server }, i, all) => what !== 'mended' || all[i + 1]?.what !== what || all[i + 1]!.server !== server,
    )
    .map(({ atMs, server, fault, what }) => ({
      atMs,
      text: `${server} ${what === 'mended' ? 'comes back' : faults[fault as FaultName].what}`,
    }));
  return [...masters, ...injected];
}

/** Merges the slow sends before the first fault into one line, so that they are not mistaken for failovers. */
function withEarlyWaitsJoined(
  outages: readonly WriteOutage[],
  faultMs: number,
  wasBusy: boolean,
): readonly NarratedEvent[] {
  const early = outages.filter(({ atMs, waitedMs }) => atMs < faultMs && waitedMs !== undefined);
  if (early.length === 0) return outages;
  const longest = secondsText(Math.max(...early.map(({ waitedMs }) => waitedMs!)));
  const text = `before any fault, some sends take ${longest} to succeed${wasBusy ? ' (this machine was busy)' : ''}`;
  return [{ atMs: early[0]!.atMs, text }, ...outages.filter((outage) => !early.includes(outage))];
}

/**
 * The gaps between acknowledgements in which sends failed or waited. A gap in which the producers had stopped is no
 * outage.
 */
function writeOutages(attempts: readonly SendAttempt[]): WriteOutage[] {
  const isAcknowledged = ({ outcome }: SendAttempt) => outcome === 'SEND_OK';
  const timeOf = (attempt: SendAttempt) => (isAcknowledged(attempt) ? attempt.answeredMs : attempt.sentMs);
  const outages: WriteOutage[] = [];
  let acknowledgedMs: number | null = null;
  let failedMs: number | null = null;
  const endUnresolved = () => {
    if (acknowledgedMs !== null && failedMs !== null && failedMs - acknowledgedMs >= outageLeastMs)
      outages.push({ atMs: failedMs, text: `writes still fail after ${secondsText(failedMs - acknowledgedMs)}` });
    acknowledgedMs = null;
    failedMs = null;
  };
  for (const attempt of attempts.toSorted((a, b) => timeOf(a) - timeOf(b))) {
    const atMs = timeOf(attempt);
    if (attempt.sentMs - (failedMs ?? acknowledgedMs ?? 0) > sendsEveryMs) endUnresolved();
    if (!isAcknowledged(attempt)) {
      failedMs = atMs;
      continue;
    }
    const gapMs = atMs - (acknowledgedMs ?? atMs);
    const hasWaited = atMs - attempt.sentMs >= slowSendMs;
    if (gapMs >= outageLeastMs && (failedMs !== null || hasWaited))
      outages.push({
        atMs,
        text: `writes resume after ${secondsText(gapMs)}`,
        ...(failedMs === null && { waitedMs: gapMs }),
      });
    acknowledgedMs = atMs;
    failedMs = null;
  }
  endUnresolved();
  return outages;
}
