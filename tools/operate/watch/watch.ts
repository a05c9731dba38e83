import { setTimeout as delay } from 'node:timers/promises';
import { toPrintableLine } from '../../base/text/one-line.ts';
import { untilAborted } from '../../lab/machine/interrupts.ts';
import { SetupError } from '../../base/errors.ts';
import { errorText } from '../../../reference-impl/base/errors.ts';
import type { ReadOnlyClient, ReadOnlyClientOptions } from '../../model/cluster/read-only-client.ts';
import { groupsOf } from '../../model/cluster/groups.ts';
import { assertBrokerListAvailable, ClusterReader } from '../../model/cluster/reader.ts';
import { emptySnapshot, runsInControllerMode, type Snapshot } from '../../model/cluster/snapshot.ts';
import type { UncheckedItem } from '../../model/cluster/unchecked.ts';
import { Probe } from './probe.ts';
import { eventsBetween, type WatchEvent } from './events.ts';
import { OutageTracker } from './outages.ts';
import { type ProbeResult, probeResultLines } from './probe-result.ts';
import { watchSummary, EventTally } from './summary.ts';
import { type WatchVerdict, watchVerdict } from './verdict.ts';
import type { WatchView } from './view.ts';

export interface WatchOptions {
  readonly client: ReadOnlyClient;
  readonly access: ReadOnlyClientOptions;
  readonly namesrvAddrs: readonly string[];
  /** The topic that the probe writes to and reads from; null to run without a probe. */
  readonly probeTopic: string | null;
  readonly say: (line: string) => void;
  /** Creates the view. Called only after the cluster has responded. */
  readonly viewOf: () => WatchView;
  readonly signal: AbortSignal;
}

export interface WatchResult {
  readonly verdict: WatchVerdict;
  readonly summary: readonly string[];
  /** What the probe found; null if there was no probe. */
  readonly probed: ProbeResult | null;
}

const everyMs = 1000;

/** Polls a cluster until `signal` aborts. */
export async function watch({
  client,
  access,
  namesrvAddrs,
  probeTopic,
  say,
  viewOf,
  signal,
}: WatchOptions): Promise<WatchResult> {
  const reader = new ClusterReader({ client, namesrvAddrs, detail: 'status', announce: say });
  const outages = new OutageTracker();
  await using probe = probeTopic === null ? null : new Probe(probeTopic, namesrvAddrs, access);
  let last: Snapshot = emptySnapshot;
  const poll = async (): Promise<Snapshot> => {
    const snapshot = await reader.poll();
    return {
      ...snapshot,
      unchecked: [...snapshot.unchecked, ...unknownSyncStates(snapshot), ...(probe?.unchecked ?? [])],
    };
  };
  let now = await poll();
  assertBrokerListAvailable(now);
  await probe?.findTopic().catch((thrown: unknown) => {
    throw new SetupError(
      toPrintableLine(`--probe ${probeTopic}: ${errorText(thrown)} Specify an existing, ordinary topic.`),
    );
  });
  const beganMs = Date.now();
  const tally = new EventTally();
  const probeEvents: WatchEvent[] = [];
  const view = viewOf();
  const tryOnce = () => void probe?.round((attempt) => probeEvents.push(...outages.add(attempt)));
  // The probe has its own timer, because a frozen server delays the polls.
  const probing = setInterval(tryOnce, everyMs);
  tryOnce();
  try {
    for (;;) {
      const events = [...probeEvents.splice(0), ...eventsBetween(last, now)].toSorted((a, b) => a.atMs - b.atMs);
      // Do not count the events of the first snapshot: they show the initial state, which is not a change.
      if (last !== emptySnapshot) tally.add(events);
      tally.addUnchecked(now.unchecked);
      view.show(now, events);
      if (signal.aborted) break;
      await delay(Math.max(0, now.atMs + everyMs - Date.now()), undefined, { signal }).catch(() => undefined);
      last = now;
      if (signal.aborted) continue;
      now = await untilAborted(poll(), signal).catch((thrown: unknown) => {
        if (signal.aborted) return last;
        throw thrown;
      });
    }
  } finally {
    clearInterval(probing);
    view.end();
  }
  const endMs = Date.now();
  const stops = probe && outages.all(endMs);
  if (probe !== null) say('Reading back the acknowledged messages …');
  const probed = probe && { atMs: endMs, ...outages.each(endMs), groups: await probe.readBack() };
  const verdict = watchVerdict(now, tally.unchecked.size, probed);
  const summary = watchSummary(endMs - beganMs, now, tally, stops, verdict);
  return { verdict, summary: probed === null ? summary : [...summary, ...probeResultLines(probed)], probed };
}

function unknownSyncStates(snapshot: Snapshot): UncheckedItem[] {
  return groupsOf(snapshot)
    .filter(({ record, replicas }) => record === undefined && replicas.some(runsInControllerMode))
    .map(({ name }) => ({ subject: name, what: 'its SyncStateSet', reason: 'no controller leader reports it' }));
}
