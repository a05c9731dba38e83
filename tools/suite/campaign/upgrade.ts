import type { Random } from '../../../reference-impl/base/random.ts';
import type { Action } from './action.ts';

/** The upgrade order that Apache RocketMQ's documentation prescribes. */
const stages = ['every NameServer', 'every controller', 'every slave', 'the master'];

export const isUpgrade = ({ kind }: Action) => kind === 'upgrade';

/**
 * Interleaves a rolling upgrade with the actions. No stage is placed right before a recovery, whose "it" would then
 * mean another server.
 */
export function withUpgrade(actions: readonly Action[], random: Random): Action[] {
  const gaps = [...actions.flatMap(({ kind }, i) => (kind === 'recovery' ? [] : i)), actions.length];
  const places = stages.map(() => gaps[random.int(gaps.length)]!).sort((a, b) => a - b);
  const before = (place: number) =>
    stages.filter((_, i) => places[i] === place).map((who): Action => ({ kind: 'upgrade', who, at: null }));
  return [...actions.flatMap((action, i) => [...before(i), action]), ...before(actions.length)];
}
