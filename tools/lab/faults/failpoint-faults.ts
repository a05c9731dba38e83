import { awaitReached, failpointDelayMs, giveOrder, type FailpointOrder, withdrawOrder } from './failpoint-orders.ts';
import { type Failpoint, failpoints } from './failpoint.ts';
import type { Fault } from './faulty-server.ts';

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

function faultAt(point: Failpoint, action: string): Fault {
  const { what, how, order } = actions[action]!;
  return {
    what: `${what} ${point.text}`,
    how: `${point.text}: ${how}`,
    isInternal: true,
    endsProcess: action === 'killed',
    arm: (server) => giveOrder(server, point, order),
    async inject(server) {
      giveOrder(server, point, order);
      await awaitReached(server, point, order);
      if (action !== 'killed') return;
      await server.process.kill();
      withdrawOrder(server, point.name, order);
    },
    async mend(server) {
      withdrawOrder(server, point.name, order);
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

export function needsFailpoints(stepText: string): boolean {
  return failpoints.some(({ text }) => stepText.includes(text));
}
