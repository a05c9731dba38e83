// A server gets its release and configuration only at startup. Plans change them between a stop and a start, which is
// too late on a platform that restarts a stopped server immediately, as Kubernetes does in a StatefulSet. On such
// platforms, the edits are moved before the stop.

import { t } from '../../../base/text/language.ts';
import { distinctByJson, type Instruction, type InstructionPart, textPart } from './instruction.ts';
import type { InstructionContext } from './instruction-context.ts';
import type { SiteMember } from '../site.ts';
import { editsFiles } from '../effects.ts';

export type StepContexts = ReadonlyMap<SiteMember, InstructionContext>;

interface Step {
  readonly hand: readonly Instruction[];
  readonly rollback: { readonly hand: readonly Instruction[] } | null;
}

/** One step as it applies to one member: the index of the step, and that member's context. */
interface MemberStep {
  readonly index: number;
  readonly context: InstructionContext;
}

/**
 * Rewrites the instructions of the steps so that every configuration edit reaches its server.
 * @param contexts one entry per step
 */
export function ensureEditsReachServers<S extends Step>(script: readonly S[], contexts: readonly StepContexts[]): S[] {
  const steps = [...script];
  const uses = contexts.flatMap((stepContexts, index) =>
    [...stepContexts].map(([member, context]) => ({ member, index, context })),
  );
  const moved = new Set<number>();
  for (const ofMember of Map.groupBy(uses, ({ member }) => member).values())
    for (const [i, { index, context }] of ofMember.entries()) {
      const earlier = ofMember.slice(0, i);
      const later = ofMember.slice(i + 1);
      const start = later.findIndex((use) => use.context.effects.process === 'starts');
      if (context.effects.process === 'stops' && start !== -1 && context.operations.restartsAtOnce?.(context.state)) {
        const between = later.slice(0, start).filter((use) => !moved.has(use.index));
        for (const use of between) moved.add(use.index);
        if (!moved.has(index)) editBeforeStop(steps, index, between, later[start]!.index);
        moved.add(index);
      }
      const { applyConf = [], host } = context.operations;
      if (!isEdit(context) || applyConf.length === 0) continue;
      const applied = (hand: readonly Instruction[]) =>
        distinctByJson([...hand.filter(({ parts }) => parts !== applyConf), { host, parts: applyConf }]);
      if (start === -1) steps[index] = { ...steps[index]!, hand: applied(steps[index]!.hand) };
      if (!earlier.some((use) => use.context.effects.process === 'stops'))
        steps[index] = withRollback(steps[index]!, applied);
    }
  return steps;
}

const isEdit = ({ effects, changes }: InstructionContext) => editsFiles(effects) && changes.length > 0;

/**
 * Moves the configuration edits before the stop. The rollback of the start also stops the server, so the reverse edits
 * are moved before that rollback.
 */
function editBeforeStop(steps: Step[], stop: number, between: readonly MemberStep[], start: number): void {
  const edits = between.flatMap(({ index, context }) =>
    isEdit(context) || context.effects.release !== undefined ? [index] : [],
  );
  const why = textPart(t`The server is restarted as soon as it stops, so make its changes first.`);
  const first = (hands: readonly Instruction[]) =>
    hands.length === 0 ? [] : [why, ...hands.flatMap(({ parts }) => parts)];
  const forward = first(edits.flatMap((index) => steps[index]!.hand));
  const back = first(edits.toReversed().flatMap((index) => steps[index]!.rollback?.hand ?? []));
  const hasRollback = steps[start]!.rollback !== null;
  steps[stop] = { ...steps[stop]!, hand: precededBy(forward, steps[stop]!.hand) };
  steps[start] = withRollback(steps[start]!, (hand) => precededBy(back, hand));
  for (const index of edits) {
    const { host } = steps[index]!.hand[0]!;
    const done = (text: string) => [{ host, parts: [textPart(t`Nothing to do: ${text} has made this change.`)] }];
    steps[index] = { ...steps[index]!, hand: done(t`step ${stop + 1}`) };
    if (hasRollback) steps[index] = withRollback(steps[index], () => done(t`the rollback of step ${start + 1}`));
  }
  if (!hasRollback || between.length === 0) return;
  const running = textPart(
    t`If your rollback begins here, roll back step ${start + 1} first: the server has been running since step ${stop + 1}.`,
  );
  for (const index of [stop, ...between.map((use) => use.index)])
    steps[index] = withRollback(steps[index]!, (hand) => precededBy([running], hand));
}

function precededBy(parts: readonly InstructionPart[], hand: readonly Instruction[]): Instruction[] {
  return hand.with(0, { host: hand[0]!.host, parts: [...parts, ...hand[0]!.parts] });
}

function withRollback<S extends Step>(step: S, change: (hand: readonly Instruction[]) => Instruction[]): S {
  return step.rollback === null ? step : { ...step, rollback: { ...step.rollback, hand: change(step.rollback.hand) } };
}
