import { type Failpoint, failpoints } from './failpoint.ts';
import type { Fault, FaultyServer } from './faulty-server.ts';
import { failpointDelayMs, type FailpointOrder } from './internals.ts';
import { ConditionFailure, Inconclusive } from '../../base/errors.ts';
import { until } from '../../base/waiting/until.ts';

/**
 * A placeholder type for names such as `held@append-copied`. The failpoints are loaded at run time, so they cannot be
 * listed.
 */
export type FailpointFaultName = 'action@point';

const actions: Readonly<
  Record<string, { readonly what: string; readonly how: string; readonly order: FailpointOrder }>
> = {
  held: { what: 'is held', how: 'waits at the failpoint until the fault ends', order: 'hold' },
  delayed: { what: 'is delayed', how: `waits at the failpoint for ${failpointDelayMs} ms each time`, order: 'delay' },
  failed: { what: 'gets an exception', how: 'throws at the failpoint each time', order: 'fail' },
  killed: { what: 'is killed', how: 'SIGKILL while it waits at the failpoint', order: 'hold' },
};

/**
 * How long to wait for a server to reach a failpoint. RocketMQ's slowest periodic task with a failpoint runs every two
 * minutes.
 */
const reachMs = 150_000;

/**
 * Waits until the server reaches a failpoint. If it does not in time, this deactivates the failpoint and throws
 * `Inconclusive`.
 */
export async function awaitFailpointReached(
  { name, internals }: Pick<FaultyServer, 'name' | 'internals'>,
  point: Failpoint,
  order: FailpointOrder,
): Promise<void> {
  try {
    await until('the failpoint is reached', () => internals.hasReached(point), Boolean, {
      deadlineMs: reachMs,
      pollMs: 10,
    });
  } catch (thrown) {
    internals.withdrawOrder(point, order);
    if (!(thrown instanceof ConditionFailure)) throw thrown;
    throw new Inconclusive(`${name} did not reach the failpoint "${point.text}" within ${reachMs / 1000} s.`);
  }
}

function faultAt(point: Failpoint, action: string): Fault {
  const { what, how, order } = actions[action]!;
  return {
    what: `${what} ${point.text}`,
    how: `${point.text}: ${how}`,
    role: point.role,
    isInternal: true,
    endsProcess: action === 'killed',
    arm: ({ internals }) => internals.giveOrder(point, order),
    async inject(server) {
      server.internals.giveOrder(point, order);
      await awaitFailpointReached(server, point, order);
      if (action !== 'killed') return;
      await server.process.kill();
      server.internals.withdrawOrder(point, order);
    },
    async mend(server) {
      server.internals.withdrawOrder(point, order);
      if (action === 'killed') await server.process.start();
    },
  };
}

export const failpointFaults = Object.fromEntries(
  failpoints.flatMap((point) =>
    Object.keys(actions).map((action) => [`${action}@${point.name}`, faultAt(point, action)]),
  ),
) as Record<FailpointFaultName, Fault>;

export const failpointFaultNames = Object.keys(failpointFaults) as FailpointFaultName[];

export const holdFaultName = (point: string) => `held@${point}` as FailpointFaultName;

export function needsFailpoints(stepText: string): boolean {
  return failpoints.some(({ text }) => stepText.includes(text));
}
