import { SetupError } from '../../../base/errors.ts';
import { isSettingTrue } from '../../../base/input/settings-file.ts';
import { t, translated } from '../../../base/text/language.ts';
import type { Role } from '../../settings/role.ts';
import type { PlanAction } from '../action.ts';
import { localizeAdminCall } from '../commands/admin-call.ts';
import { localizeSettings } from '../commands/local-values.ts';
import { assertRunbookMqadminWorks } from '../commands/named-mqadmin.ts';
import { unrehearsedPrograms } from '../commands/unrehearsed.ts';
import { unknownPlaceholdersOf } from '../instructions/unknown-placeholders.ts';
import type { Condition } from '../conditions/condition.ts';
import { type ConditionsAfterStep, withDeferredAcknowledgements } from './deferred-acknowledgements.ts';
import { type StepContexts, ensureEditsReachServers } from '../instructions/delivered-settings.ts';
import type { InstructionContext } from '../instructions/instruction-context.ts';
import { fillInstructionTemplate } from '../instructions/instruction-template.ts';
import { type Instruction, distinctByJson, textPart } from '../instructions/instruction.ts';
import { applyKeyChanges, keyChanges } from '../instructions/key-changes.ts';
import { type PlaceholderValues, displayValuesOf, placeholderValuesOf } from '../instructions/placeholders.ts';
import { markPreparableChanges } from '../instructions/prepared-files.ts';
import { deferSharedSettingsRollback } from '../instructions/shared-rollback.ts';
import { expandAction, expandRestore } from './expanded-actions.ts';
import { withRollbackTasks } from './leaving-controller-mode.ts';
import type { PlanStep } from '../plan.ts';
import { type PlannedState, permitsWrites } from '../state/planned-state.ts';
import { rollbackPreconditions } from './rollback-conditions.ts';
import { endOfPlanRules } from '../rules/end-rules.ts';
import { type PlanRuleViolation, withoutConsequences, firstRuleViolation } from '../rules/order-rule.ts';
import type { PlanWarning } from '../rules/warning.ts';
import { isElection } from '../rules/successor-rules.ts';
import { uncheckedStartRule } from '../rules/process-rules.ts';
import { endlessWaitRule } from '../rules/wait-rule.ts';
import type { InitialMasters, ScriptStep } from './script-step.ts';
import type { StageRun } from './selection.ts';
import { type Site, type SiteMember, operationsOf, groupsOf } from '../site.ts';
import { configuredBrokerRole } from './synchronous-replication.ts';
import type { InstructionParts } from '../verbs/verb.ts';
import type { StepContext } from '../state/step-context.ts';
import { instructionTemplateOfStep, verbs, effectsOf } from '../verbs/verbs.ts';
import type { Effects } from '../effects.ts';
import { commonNamesrvs, runningNamesrvs } from '../state/registrations.ts';
import { applyEffects } from '../state/transitions.ts';
import { withErrorLocation } from '../format/written-steps.ts';
import { planInvariants, brokenInvariants } from '../rules/invariants.ts';
import { namesSingleReplicas } from '../format/selectors.ts';

interface Entry {
  readonly step: ScriptStep & { readonly warnings: PlanWarning[] };
  readonly place: () => string;
  readonly context: StepContext;
  readonly instructionContexts: StepContexts;
  readonly forward: ConditionsAfterStep;
  readonly back: ConditionsAfterStep;
}

/**
 * Builds the script for a plan. It tracks the planned state of the cluster from step to step, fills in each step's
 * defaults from its verb, and checks the verb's rules.
 */
export class ScriptBuilder {
  readonly #state: PlannedState;
  readonly #masters: InitialMasters;
  readonly #upgraded: ReadonlySet<SiteMember>;
  readonly #entries: Entry[] = [];
  readonly #byMember = new Map<SiteMember, Entry[]>();
  readonly #passes = new Map<object, number>();
  readonly #breaches: PlanRuleViolation[] = [];
  /** The groups that have passed their point of no return. */
  readonly #committed = new Set<string | null>();
  /** The preconditions of an omitted step, which are added to those of the next step. */
  #inherited: readonly Condition[] = [];

  /**
   * Creates a builder that begins in the given state.
   * @param upgraded the members whose release the plan switches
   */
  constructor(state: PlannedState, masters: InitialMasters, upgraded: ReadonlySet<SiteMember>) {
    this.#state = state;
    this.#masters = masters;
    this.#upgraded = upgraded;
  }

  /** Adds a plan step for the selected members to the script. Throws `SetupError` with the step's line. */
  add(run: StageRun, step: PlanStep, selected: readonly SiteMember[], isOmitted: boolean): void {
    const state = this.#state;
    const masters = this.#masters;
    const eligible = selected.filter((member) => appliesTo(member, step, state));
    withErrorLocation(step.place, () => {
      const upgraded = effectsOf(step.do).release === 'from' ? eligible.find(lacksEarlierFiles) : undefined;
      if (upgraded !== undefined)
        throw new SetupError(
          `${upgraded.name} already runs the new release, and your files do not show how it ran the old one. Pass its earlier files with --back-to, or use the rollback in the runbook that upgraded it.`,
        );
      const restores = effectsOf(step.do).files === 'restores' && step.hand === undefined;
      for (const { action, members } of (restores ? expandRestore : expandAction)(step.do, eligible, state)) {
        const touched = groupsOf(members);
        const number = this.#entries.length + 1;
        const groups = touched.length > 0 ? touched : run.place.groups;
        const context = {
          of: action.of,
          effects: effectsOf(action),
          number,
          members,
          groups,
          state,
          masters,
          isRolling: run.place.member !== null || namesSingleReplicas(step),
          isUndo: false,
        };
        state.step = number;
        for (const group of touched) state.passTime(group, number);
        const required = step.before ?? attainable(verbs[action.verb].before?.(context), context);
        const before = [...new Set([...this.#inherited, ...required])];
        this.#inherited = isOmitted ? before : [];
        // The instruction of `restore` reverses a step's changes, but the steps that it is expanded into go forward.
        const written = { ...step, before, ...(restores && { do: action }) };
        if (!isOmitted) this.#append(this.#entryOf(run, written, action, context));
      }
    });
  }

  finish(): ScriptStep[] {
    const entries = this.#entries;
    for (const { rule, mistake, number } of withoutConsequences([...this.#breaches, ...this.#breachesAtEnd()])) {
      const { step, place } = entries[number - 1]!;
      step.warnings.push({ ...mistake, rule: rule.id, place });
    }
    const contexts = entries.map(({ instructionContexts }) => instructionContexts);
    const after = withDeferredAcknowledgements(entries.map(({ forward }) => forward));
    const afterRollback = withDeferredAcknowledgements(entries.map(({ back }) => back).reverse()).reverse();
    const script = entries.map(
      ({ step }, i): ScriptStep =>
        Object.assign(step, {
          after: after[i]!,
          rollback: step.rollback && { ...step.rollback, after: afterRollback[i]! },
        }),
    );
    const delivered = ensureEditsReachServers(deferSharedSettingsRollback(script, contexts), contexts);
    return withRollbackTasks(markPreparableChanges(delivered), contexts, this.#masters);
  }

  #breachesAtEnd(): PlanRuleViolation[] {
    const number = this.#entries.length + 1;
    return endOfPlanRules.flatMap((rule) =>
      [...this.#byMember.keys()].flatMap((member) => {
        const cause = this.#lastOn(member, (effects) => rule.isCause(effects, this.#state.of(member)));
        if (cause === undefined) return [];
        const [breach] = firstRuleViolation([rule], { ...cause.context, members: [member], number });
        return breach === undefined ? [] : Object.assign(breach, { number: cause.step.number });
      }),
    );
  }

  #append(entry: Entry): void {
    const { members, noReturn } = entry.step;
    this.#entries.push(entry);
    for (const member of members) this.#byMember.set(member, [...(this.#byMember.get(member) ?? []), entry]);
    if (noReturn !== null) for (const group of groupsOf(members)) this.#committed.add(group);
  }

  #lastOn(member: SiteMember, isWanted: (effects: Effects) => boolean): Entry | undefined {
    return this.#byMember.get(member)?.findLast(({ step }) => isWanted(step.effects));
  }

  #entryOf({ stage, place, pass }: StageRun, written: PlanStep, action: PlanAction, context: StepContext): Entry {
    const { effects, number, members, groups, state } = context;
    const verb = verbs[action.verb];
    const touched = groupsOf(members);
    const { before = [], harm } = written;
    const group = [place.groups, touched].find(({ length }) => length === 1)?.[0] ?? null;
    const checkpoint = (after: readonly Condition[] = []) => ({
      after,
      group,
      lacksReplicas: group !== null && state.lacksReplicas(group),
    });

    const required = effects.condition === undefined ? before : [...before, effects.condition];
    this.#breaches.push(...firstRuleViolation([...(verb.rules ?? []), endlessWaitRule(required)], context));
    const held = planInvariants.filter((invariant) => invariant.holds(state));
    for (const condition of required) state.learn(condition, members, touched);
    this.#breaches.push(...firstRuleViolation([uncheckedStartRule], context));
    const noReturn = written.noReturn ?? (written.rollback === undefined ? verb.noReturn?.(context) : undefined);
    const undo = noReturn === undefined ? this.#undoOf(written, action, context) : null;
    const back = checkpoint(undo?.after);
    const open = touched.filter((name) => state.sendsTo(name) === 'acknowledged');
    const pausing = open.filter((name) => pausesWrites(name, context));

    const instructionContexts = new Map(members.map((member) => [member, this.#apply(written, member, context)]));

    const isDrained = touched.length > 0 && touched.every((name) => state.isReadOnly(state.group(name).master));
    // Drop `acknowledged` if the groups are read-only at this point. The same block can run on a group that accepts
    // writes, and on one whose writes an earlier step has forbidden.
    const wanted = written.after?.filter(
      (condition) => condition !== 'acknowledged' || !isDrained || effects.writes !== undefined,
    );
    const after = wanted ?? attainable(verb.after?.(context), context);
    this.#breaches.push(...brokenInvariants(held, context), ...firstRuleViolation([endlessWaitRule(after)], context));
    for (const condition of after) state.learn(condition, members, touched);
    const sends = new Map(touched.map((name) => [name, state.sendsTo(name)]));
    const isOpen = (name: string) => sends.get(name) === 'acknowledged';
    const instructions = (template: (role: Role) => InstructionParts) =>
      withEditsOnce(
        distinctByJson(
          [...instructionContexts].map(([{ role }, memberContext]) =>
            fillInstructionTemplate(template(role), memberContext),
          ),
        ),
      );
    const memberValues = Array.from(instructionContexts.values(), ({ values }) => values);
    if (!this.#passes.has(pass)) this.#passes.set(pass, number);
    const step = {
      number,
      pass: this.#passes.get(pass),
      stage: translated(stage.title),
      action,
      effects,
      isRolling: context.isRolling,
      states: state.history.around(number),
      members,
      groups,
      before,
      after,
      hand: instructions((role) => [...instructionTemplateOfStep(written, role), ...consumerRestart(context)]),
      rollback: undo && {
        action: undo.action,
        before: rollbackPreconditions(
          { effects, before, after },
          this.#lastOn(members[0]!, ({ process }) => process === 'stops')?.step,
        ),
        after: undo.after,
        hand: instructions(undo.template),
        tasks: [],
      },
      noReturn: noReturn === undefined ? null : translated(noReturn),
      harm: harm === undefined ? null : { ...harm, what: translated(harm.what) },
      closes: open.filter((name) => !isOpen(name)),
      opens: touched.filter((name) => !open.includes(name) && isOpen(name)),
      pauses: pausing.filter(isOpen),
      sends,
      warnings: [],
      isInserted: effectsOf(written.do).files === 'advises',
      unrehearsed: { place: written.place, programs: unrehearsedPrograms(written, members[0]!.role) },
      unknownPlaceholders: { place: written.place, found: unknownPlaceholdersOf(written, memberValues) },
    };
    return { step, place: written.place, context, instructionContexts, forward: checkpoint(after), back };
  }

  /**
   * Returns the rollback of a step, or null if it has none. Call this before the step is applied to the planned state,
   * because the rollback restores that state.
   */
  #undoOf({ rollback }: PlanStep, forward: PlanAction, context: StepContext) {
    const {
      members: [first],
      state: { site },
      masters,
    } = context;
    if (rollback === null || (rollback === undefined && this.#committed.has(first!.group))) return null;
    const undo = rollback?.do === undefined ? verbs[forward.verb].undo?.(context) : { ...rollback.do, hand: undefined };
    if (!undo) return null;
    const { hand, ...action } = undo;
    const effects = effectsOf(action);
    assertLocal(effects, site, () => placeholderValuesOf(site, first!, masters));
    assertRunbookMqadminWorks(effects, first!, context.state, this.#upgraded.has(first!));
    return {
      action,
      after:
        rollback?.after ??
        attainable(verbs[action.verb].after?.({ ...context, of: action.of, effects, isUndo: true }), context),
      template: (role: Role) =>
        (rollback?.hand === undefined && hand) || instructionTemplateOfStep({ do: action, hand: rollback?.hand }, role),
    };
  }

  #apply({ isPrecaution }: PlanStep, member: SiteMember, context: StepContext): InstructionContext {
    const { effects, state, masters, groups, isRolling } = context;
    assertLocal(effects, state.site, () => placeholderValuesOf(state.site, member, masters));
    assertRunbookMqadminWorks(effects, member, state, this.#upgraded.has(member));
    const changes = keyChanges(effects, state.of(member).settings);
    if (changes.length > 0 && !isPrecaution)
      state.change(member, { settings: applyKeyChanges(state.of(member).settings, changes) });
    applyEffects(member, context);
    const master = masters.get(member.replaces ?? member.group ?? '');
    return {
      member,
      effects,
      changes,
      state: { isSwitched: state.of(member).isSwitched, isWholeGroup: !isRolling },
      operations: operationsOf(member),
      masterOperations: master && operationsOf(master),
      // Commands for a NameServer or controller use the first group.
      values: { ...displayValuesOf(state.site, member, masters), group: member.group ?? groups[0] ?? '' },
      isUpgraded: this.#upgraded.has(member),
      givenPermission: member.settings?.brokerPermission?.toString().trim() ?? null,
      givenRole: configuredBrokerRole(member.settings ?? member.prepared.config),
    };
  }
}

/**
 * Throws if a step refers to an address outside the local copy of the cluster, so that the plan is refused before any
 * server starts.
 */
function assertLocal({ setKeys, adminArguments }: Effects, site: Site, values: () => PlaceholderValues): void {
  if (setKeys !== undefined) localizeSettings(setKeys, site, values());
  if (adminArguments !== undefined) localizeAdminCall(adminArguments, site, values());
}

/**
 * Returns true if a step briefly pauses a group's writes, for example by removing an elected master or a slave that
 * such a master waits for.
 */
function pausesWrites(group: string, { effects, members, state }: StepContext): boolean {
  if (isElection(effects) || effects.fault === 'injects') return true;
  const { master } = state.group(group);
  if (effects.process !== 'stops' || state.modeOf(master) === 'fixed') return false;
  return members.includes(master) || isSettingTrue(state.of(master).process?.settings.allAckInSyncStateSet);
}

/** Apache's consumers keep a queue, and their position in it, while the NameServers have no route for its topic. */
function consumerRestart({ effects, members, masters }: StepContext): string[] {
  const emptiesMaster =
    effects.store === 'empties' && members.some((member) => masters.get(member.group ?? '') === member);
  return emptiesMaster
    ? [
        t`Restart the consumers of this group's topics before it accepts writes again. They would keep their positions in the emptied queues, and skip new messages.`,
      ]
    : [];
}

/** Leaves `online` out of a verb's conditions if no NameServer that it would ask can know all brokers of the groups. */
function attainable(
  conditions: readonly Condition[] | undefined,
  { groups, members, effects, state }: StepContext,
): Condition[] {
  if (!conditions?.includes('online')) return [...(conditions ?? [])];
  const starting = members.filter(({ role }) => role === 'namesrv' && effects.process === 'starts');
  const brokers = groups.flatMap((group) => state.running(group));
  const isKnown = commonNamesrvs(starting.length > 0 ? starting : runningNamesrvs(state), brokers, state).length > 0;
  return conditions.filter((condition) => isKnown || condition !== 'online');
}

const lacksEarlierFiles = ({ runs, earlierSettings }: SiteMember): boolean =>
  runs === 'to' && earlierSettings === undefined;

function appliesTo(member: SiteMember, step: PlanStep, state: PlannedState): boolean {
  const { onlyOn, onlyWith, isShipped } = step;
  // A built-in plan must not open a group that the user keeps read-only.
  if (isShipped && effectsOf(step.do).writes === 'allows' && !permitsWrites(state.initialOf(member).settings))
    return false;
  if (step.onlyToEmbed && (member.incomingControllerSettings === undefined || state.isController(member))) return false;
  const settings = member.settings ?? member.prepared.config;
  const isSet = (key: string) => !/^\s*(false)?\s*$/i.test(String(settings[key] ?? ''));
  return (onlyOn === undefined || state.seriesOf(member) === onlyOn) && (onlyWith?.some(isSet) ?? true);
}

/** Shows a shared edit only once, since several servers of a step can be defined by the same lines of a file. */
function withEditsOnce(instructions: readonly Instruction[]): Instruction[] {
  const seen = new Set<string>();
  return instructions.map(({ host, parts }) => ({
    host,
    parts: parts.map((part) => {
      const key = JSON.stringify([host, { ...part, onHost: undefined }]);
      if (part.kind === 'edit' && seen.has(key))
        return textPart(t`The edit of ${part.file} above already includes this change.`);
      seen.add(key);
      return part;
    }),
  }));
}
