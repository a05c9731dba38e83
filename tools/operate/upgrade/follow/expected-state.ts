import type { StepsFile } from '../runbook/steps-file.ts';
import { groupOf } from '../../../model/cluster/groups.ts';
import { brokerNamed, responds, serverNamed, type Snapshot, takesWrites } from '../../../model/cluster/snapshot.ts';
import { isStopped } from '../../../model/cluster/unreachable.ts';

export type StoredStep = StepsFile['steps'][number];

interface Expected {
  readonly runs: boolean;
  /** The release that the server runs or last ran; null if unknown. */
  readonly release: string | null;
  /** Null unless some step forbids writes to this broker. */
  readonly takesWrites: boolean | null;
}

/** Whether a broker accepts writes after a step, for each verb that changes `brokerPermission`. */
export const acceptsWritesAfterVerb: Readonly<Record<string, boolean>> = {
  'forbid writes': false,
  'allow writes': true,
};

/** Whether the effect of a step shows in a cluster snapshot. */
export function changesServerState({ verb }: StoredStep): boolean {
  return verb === 'stop' || verb === 'start' || verb in acceptsWritesAfterVerb;
}

type Expectation = ReadonlyMap<string, Expected>;

/** Returns the expected state of every server after step `number`; 0 means before the first step. */
export function expectedAfter({ servers, steps }: StepsFile, number: number): Expectation {
  const isForbidden = (name: string) => steps.some((one) => one.verb === 'forbid writes' && one.servers.includes(name));
  const expected = new Map(
    servers.map(({ name, runs, release }): [string, Expected] => {
      return [name, { runs, release, takesWrites: isForbidden(name) || null }];
    }),
  );
  /** The release that each server will run at its next start. */
  const installed = new Map(servers.map(({ name, release }) => [name, release]));
  for (const { verb, release, servers: own } of steps.slice(0, number))
    for (const name of own) {
      const becomes = (change: Partial<Expected>) => expected.set(name, { ...expected.get(name)!, ...change });
      if (verb === 'upgrade') installed.set(name, release);
      else if (verb === 'stop') becomes({ runs: false });
      else if (verb === 'start') becomes({ runs: true, release: installed.get(name)! });
      else if (verb in acceptsWritesAfterVerb) becomes({ takesWrites: acceptsWritesAfterVerb[verb]! });
    }
  return expected;
}

/**
 * Infers the step that the cluster has reached from the running servers and their releases. Returns null if that step
 * is `done` or cannot be determined. Steps that leave no trace in a snapshot, such as a restart on the same release,
 * are never assumed to be done.
 */
export function inferReachedStep(runbook: StepsFile, done: number, now: Snapshot): number | null {
  const before = expectedAfter(runbook, done);
  // A server that neither responds nor has stopped may be starting, stopping, busy or cut off.
  const isClear = (name: string) => {
    const server = serverNamed(now, name);
    return server !== undefined && (responds(server) || isStopped(server));
  };
  if (matches(before, now) || ![...before.keys()].every(isClear)) return null;
  const later = runbook.steps.slice(done).map(({ number }) => number);
  const earlier = [0, ...runbook.steps.slice(0, done).map(({ number }) => number)].slice(0, -1).reverse();
  const isThere = (number: number) => {
    const expected = expectedAfter(runbook, number);
    const [least, most] = [Math.min(number, done), Math.max(number, done)];
    const restarted = runbook.steps.slice(least, most).filter(({ verb }) => verb === 'start');
    const isProven = restarted.every(({ servers }) =>
      servers.every((name) => {
        const [was, is] = [before.get(name)!, expected.get(name)!];
        return (was.release !== is.release && !hidesRelease(now, name)) || (!was.runs && is.runs);
      }),
    );
    return isProven && matches(expected, now);
  };
  const first = expectedAfter(runbook, 0);
  const isWhole = (number: number) =>
    [...expectedAfter(runbook, number)].every(([name, { runs }]) => runs || !first.get(name)!.runs);
  return later.find(isThere) ?? earlier.filter(isWhole).find(isThere) ?? null;
}

function matches(expected: Expectation, now: Snapshot): boolean {
  return [...expected].every(([name, own]) => {
    const server = serverNamed(now, name);
    if (responds(server) !== own.runs || !equalOrUnknown(own.takesWrites, takesWrites(server))) return false;
    return !own.runs || equalOrUnknown(own.release, server!.release);
  });
}

/** Whether the server responds but does not report its release, as is the case for standalone controllers. */
export function hidesRelease(now: Snapshot, name: string): boolean {
  const server = serverNamed(now, name);
  return responds(server) && server!.release === null;
}

export function groupLedBy(name: string, now: Snapshot): string | null {
  const broker = brokerNamed(now, name);
  return broker !== undefined && groupOf(now, broker.brokerName).master === broker ? broker.brokerName : null;
}

export function equalOrUnknown<T>(expected: T | null, seen: T | null): boolean {
  return expected === null || seen === null || expected === seen;
}
