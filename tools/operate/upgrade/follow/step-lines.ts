import { durationText, secondsText } from '../../../base/text/units.ts';
import type { Snapshot } from '../../../model/cluster/snapshot.ts';
import type { StepsFile } from '../runbook/steps-file.ts';
import { expectedAfter, groupLedBy, hidesRelease, type StoredStep } from './expected-state.ts';
import { instructionBlock } from './instruction.ts';
import type { OperatorMessage } from './operator-message.ts';
import { meaningOf, type RequirementResult } from './step-conditions.ts';

/**
 * Returns the messages that tell the operator to run a batch of steps.
 * @param manual returns the preconditions of a step that the operator must verify
 */
export function offerSteps(
  runbook: StepsFile,
  steps: readonly StoredStep[],
  manual: (step: StoredStep) => readonly RequirementResult[],
  now: Snapshot,
): OperatorMessage[] {
  const texts = steps.flatMap((step, i) => {
    const { number, noReturn, ms, hand, title } = step;
    const took = ms === null ? '' : ` (${secondsText(ms)} in the rehearsal)`;
    const stage = title === steps[i - 1]?.title ? '' : `, ${title}`;
    return [
      ...new Set(manual(step).map((result) => `Before step ${number}, verify that ${meaningOf(result)}.`)),
      ...(noReturn === null ? [] : [`NO ROLLBACK AFTER STEP ${number}: ${noReturn}`]),
      ...unexpectedMasters(runbook, step, now).map(
        (name) => `${name} is now the master, unlike in the rehearsal. When you stop it, another replica takes over.`,
      ),
      `Step ${number} of ${runbook.steps.length}${took}${stage}:${instructionBlock(hand)}`,
      ...(i === steps.length - 1
        ? []
        : [`follow cannot observe step ${number}. When it is done, continue with step ${number + 1}.`]),
    ];
  });
  return texts.map((text) => ({ kind: 'next', text }));
}

export function confirmationPrompt({ number }: StoredStep): OperatorMessage {
  return { kind: 'next', text: `Press Enter when step ${number} is done: follow cannot observe it.` };
}

export function possiblySkippedStepMessage({ number }: StoredStep): OperatorMessage {
  return {
    kind: 'waits',
    text: `A later step was run, but follow cannot tell whether step ${number} was. If not, do it now.`,
  };
}

export function warningLines({ warnings = [] }: StepsFile): OperatorMessage[] {
  return warnings.map((warning) => ({ kind: 'waits', text: `The runbook warns: ${warning}` }));
}

export function verificationLines({ verification = [] }: StepsFile): OperatorMessage[] {
  const titles = verification.map((title, i) => `\n  V${i + 1}. ${title}`).join('');
  return titles === '' ? [] : [{ kind: 'next', text: `Continue with "Verification" in the runbook:${titles}` }];
}

/**
 * Returns the servers of a stop step that are masters now but were not in the rehearsal, where the master was the last
 * of its group to stop.
 */
function unexpectedMasters(
  { steps }: StepsFile,
  { verb, number, groups, servers }: StoredStep,
  now: Snapshot,
): string[] {
  const later = steps.slice(number).filter((one) => one.verb === 'stop' && one.groups.join() === groups.join());
  if (verb !== 'stop') return [];
  return servers.filter((name) => groupLedBy(name, now) !== null && later.some((one) => !one.servers.includes(name)));
}

/** @param tookMs time since the step was offered; null if it was run before being offered */
export function stepDoneMessage(
  runbook: StepsFile,
  step: StoredStep,
  tookMs: number | null,
  manual: readonly RequirementResult[],
  now: Snapshot,
): OperatorMessage {
  const expected = expectedAfter(runbook, step.number);
  const releases = (step.verb === 'start' ? step.servers : [])
    .filter((name) => hidesRelease(now, name) && expected.get(name)!.release !== null)
    .map((name) => `${name} runs ${expected.get(name)!.release} (it does not report its release)`);
  const checks = [...manual.map(meaningOf), ...releases].map((what) => ` Verify that ${what}.`);
  const took = tookMs === null ? '' : `, ${durationText(tookMs)} after it was shown`;
  return { kind: 'done', text: `Step ${step.number} is done${took}.${checks.join('')}` };
}
