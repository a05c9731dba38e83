import type { Trial } from '../../tools/lab/trial/trial.ts';
import type { SwitchlabWorld } from './world.ts';

type Use<Value> = (trial: Trial, value: Value) => Promise<void>;

/**
 * Returns the function for a step that describes a state of the cluster. Used as a `Given` or `When`, the step calls
 * `arrange` to bring the state about. Used as a `Then`, it only calls `check`.
 */
export function arrangeOrCheckStep<Value>({ arrange, check }: Readonly<Record<'arrange' | 'check', Use<Value>>>) {
  return async function (this: SwitchlabWorld, value: Value): Promise<void> {
    await (this.followsThen ? check : arrange)(this.trial, value);
  };
}
