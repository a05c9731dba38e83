import { SwitchlabError } from '../../../reference-impl/base/errors.ts';
import { callTimeoutMs } from '../../../reference-impl/client/call.ts';
import { Inconclusive } from '../errors.ts';
import { type MachineLoad, severeSlowdownFactor } from './load-aware-deadline.ts';
import { starvationMonitor } from './starvation.ts';

/**
 * Converts a request timeout to `Inconclusive` on a starved machine, because a single request's timeout is not extended
 * for load. Returns other errors unchanged.
 */
export function inconclusiveIfStarvedTimeout(thrown: unknown, machine: MachineLoad = starvationMonitor): unknown {
  const isLate = thrown instanceof SwitchlabError && thrown.code === 'REMOTING_TIMEOUT';
  if (!isLate || machine.stretch() < severeSlowdownFactor) return thrown;
  const busy = machine.since(Date.now() - callTimeoutMs)?.text ?? 'the machine was busy';
  return new Inconclusive(`${thrown.message.replace(/\.$/, '')}, while ${busy}.`, { cause: thrown, busy });
}
