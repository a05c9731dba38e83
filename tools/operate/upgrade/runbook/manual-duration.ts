import { t } from '../../../base/text/language.ts';
import { isFileChange } from '../../../lab/upgrade/instructions/instruction.ts';
import { resumesWrites } from '../../../lab/upgrade/script/planned-stops.ts';
import type { ScriptStep } from '../../../lab/upgrade/script/script.ts';
import { verbs } from '../../../lab/upgrade/verbs/verbs.ts';

/** The minimum and maximum time for an operator to install a prepared file, which takes one pasted command. */
const installSeconds = [5, 15] as const;
/** How long the runbook tells the operator to wait without seeing writes. */
const noWritesWaitSeconds = 60;

/**
 * Estimates the minimum and maximum seconds that an operator needs for the steps during which a group accepts no
 * messages: from the step that stops its writes to the one that sees new acknowledgements. The servers' own time comes
 * on top.
 * @param stopsWrites whether a step stops writes to its groups
 */
export function manualOutageSeconds(
  script: readonly ScriptStep[],
  group: string,
  stopsWrites: (step: ScriptStep) => boolean,
): readonly [least: number, most: number] {
  const ofGroup = script.filter(({ groups }) => groups.includes(group));
  const from = ofGroup.findIndex(stopsWrites);
  if (from === -1) return [0, 0];
  const again = ofGroup.findIndex((step, i) => i > from && resumesWrites(step, group));
  const stopped = ofGroup.slice(from, again === -1 ? undefined : again + 1);
  return stopped.reduce<readonly [number, number]>(
    ([least, most], { action, effects, members, hand }) => {
      const isPrepared = hand.every(({ parts }) =>
        parts.some((part) => isFileChange(part) && part.prepared === 'install'),
      );
      const [low, high] = isPrepared && hand.length > 0 ? installSeconds : (verbs[action.verb].manualSeconds ?? [0, 0]);
      const still =
        effects.waits === 'until condition' && effects.condition === 'not written'
          ? noWritesWaitSeconds
          : (effects.pauseSeconds ?? 0);
      return [least + still + low * members.length, most + still + high * members.length];
    },
    [0, 0],
  );
}

/** Formats a range such as `2 to 5 minutes`, or in seconds if it is below two minutes. */
export function durationRangeText([least, most]: readonly [number, number]): string {
  if (most < 120) return t`${least} to ${most} seconds`;
  const low = Math.max(1, Math.round(least / 60));
  const high = Math.round(most / 60);
  return low === high ? t`about ${high} minutes` : t`${low} to ${high} minutes`;
}
