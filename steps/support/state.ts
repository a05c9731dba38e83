import type { Trial } from '../../tools/lab/trial/trial.ts';
import type { SwitchlabWorld } from './world.ts';

type Use<Value> = (trial: Trial, value: Value) => Promise<void>;

/**
 * The body of a step that describes a state. After `Given` or `When` it brings the state about; after `Then` it only
 * checks.
 */
export function state<Value>({ arrange, check }: Readonly<Record<'arrange' | 'check', Use<Value>>>) {
  return async function (this: SwitchlabWorld, value: Value): Promise<void> {
    await (this.followsThen ? check : arrange)(this.trial, value);
  };
}
