import { t } from '../../../../base/text/language.ts';
import { isResponding, serverNamed } from '../../../../model/cluster/snapshot.ts';
import { findPrematureEdit } from './evidence.ts';
import { replacesLog } from './expected-state.ts';
import { changedGuarantees, type RestartCheckInput, skipStepAdvice } from './live-guarantees.ts';
import { checkChangedStore, checkLostStore, type RestartedLogTracker } from './lost-store.ts';
import { deviationMessage, type OperatorMessage } from '../text/operator-message.ts';
import type { UpgradePosition } from './position.ts';

type Restarted = Omit<RestartCheckInput, 'runbook'> & { readonly restartedLogs: RestartedLogTracker };

/**
 * Checks the servers that a step has started, in every poll until the step is complete. Only the first check that a
 * server fails is reported, because it explains the later ones.
 */
export function restartProblems(position: UpgradePosition, restarted: Restarted): OperatorMessage[] {
  const { outline } = position;
  const { step, now } = restarted;
  const input = { ...restarted, runbook: outline.runbook };
  return outline.serversOf(step).flatMap((name) => {
    const track = outline.track(name);
    const server = serverNamed(now, name);
    const isLatest = position.restartOf(track)?.start === step;
    const early = isLatest && isResponding(server) ? findPrematureEdit(track, step, server!) : undefined;
    if (early !== undefined) {
      const what = t`${name} runs with the change of step ${early.number}, which belongs to a later restart`;
      return [
        deviationMessage(
          t`Do not continue: ${what}. Stop it, wait for its exit, undo that step, and start it again. ${skipStepAdvice(step)}`,
        ),
      ];
    }
    const hasNewLog = track.steps.some((otherStep) => otherStep.number < step.number && replacesLog(otherStep));
    const checks = [...(hasNewLog ? [] : [checkLostStore]), checkChangedStore, changedGuarantees];
    return checks.map((check) => check(name, input)).find((lines) => lines.length > 0) ?? [];
  });
}
