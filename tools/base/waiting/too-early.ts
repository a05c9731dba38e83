import { ConditionFailure, Inconclusive } from '../errors.ts';
import { starvationMonitor } from './starvation.ts';

/**
 * The error for a timeout that fired too early. It is inconclusive if the machine caused a delay of at least `byMs`
 * since `sinceMs`: a heartbeat that was delayed before a fault makes the silence seem longer to its receiver.
 */
export function tooEarlyFailure(text: string, byMs: number, sinceMs: number): ConditionFailure | Inconclusive {
  const starved = starvationMonitor.since(sinceMs);
  if (starved === null || starved.delayMs < byMs) return new ConditionFailure(`${text}.`);
  return new Inconclusive(`${text}, while ${starved.text}.`, { busy: starved.text });
}
