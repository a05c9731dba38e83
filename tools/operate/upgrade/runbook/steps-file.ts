import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { z } from 'zod';
import { maskedSettingValue } from '../../../base/secrets.ts';
import { acceptedTexts } from '../guarantees/acceptance.ts';
import { currentLanguage, languages, translated } from '../../../base/text/language.ts';
import { keyChanges } from '../../../lab/upgrade/instructions/key-changes.ts';
import { roles } from '../../../lab/settings/role.ts';
import type { Target } from '../../../lab/targets/target.ts';
import { conditionSchema } from '../../../lab/upgrade/conditions/condition.ts';
import { initialSide, type UpgradePlan } from '../../../lab/upgrade/plan.ts';
import type { ScriptStep } from '../../../lab/upgrade/script/script.ts';
import type { SiteMember } from '../../../lab/upgrade/site.ts';
import type { RehearsalResult } from '../rehearsal/rehearsal.ts';
import type { GoAheadConclusion } from '../rehearsal/result/conclusion.ts';
import { guaranteeSchema } from '../guarantees/guarantees.ts';
import type { Outage } from './outages.ts';
import type { RunbookSections } from './around-steps.ts';
import { type Instruction, instructionPartSchema } from '../../../lab/upgrade/instructions/instruction.ts';
import { commandLine, instructionText } from './instruction-text.ts';
import { displayText } from './pages/display-text.ts';
import { migrateStepsFile } from './migration/steps-file.ts';
import {
  type RollbackTask,
  type ScriptRollback,
  rollbackTaskTriggers,
} from '../../../lab/upgrade/script/rollback-task.ts';
import { brokersEnteringControllerMode } from '../../../lab/upgrade/script/leaving-controller-mode.ts';
import type { PlanAction } from '../../../lab/upgrade/action.ts';
import { effectsOf } from '../../../lab/upgrade/verbs/verbs.ts';
import { stageTitle } from './runbook-steps.ts';

export const stepsFileName = 'steps.json';

/** A release such as `5.3.3`; null if unknown. */
const release = z.string().nullable();
const instructions = z.array(
  z.strictObject({
    /** The host on which to run the instruction; null for the operator's own terminal. */
    host: z.string().nullable(),
    parts: z.array(instructionPartSchema),
    /**
     * `text` and `commands` are derived from `parts`: `text` is the instruction on one line, and `commands` lists those
     * of its commands that change something.
     */
    text: z.string(),
    commands: z.array(z.string()),
  }),
);

/** A rollback task as it is stored in `steps.json`. The fields are those of `RollbackTask`. */
const rollbackTask = z.strictObject({
  title: z.string(),
  place: z.enum(['before', 'after']),
  onlyIf: z.enum(rollbackTaskTriggers).nullable(),
  master: z.string(),
  servers: z.array(z.string()),
  verb: z.string(),
  condition: conditionSchema.nullable(),
  hand: instructions,
  before: z.array(conditionSchema),
  after: z.array(conditionSchema),
});

const content = z.strictObject({
  version: z.literal(2),
  title: z.string(),
  /** The language of the texts. Absent for English. */
  language: z.enum(languages).optional(),
  from: release,
  to: release,
  /** The conclusion of a runbook that has no maintenance window, and that `follow` therefore refuses. */
  refusal: z.string().optional(),
  /** Every server that the steps affect, in its state before the first step. */
  servers: z.array(
    z.strictObject({
      name: z.string(),
      role: z.enum(roles),
      /** `brokerName` of a broker, null for others. */
      group: z.string().nullable(),
      /** The `host:port` at which other servers reach this server. */
      address: z.string(),
      runs: z.boolean(),
      release,
    }),
  ),
  /** The addresses of the controllers, if a group enters or leaves controller mode. Outside it, its brokers do not name them. */
  controllers: z.array(z.string()).optional(),
  steps: z.array(
    z.strictObject({
      /** The step's number. Numbers are consecutive, and start at 1. */
      number: z.number().int(),
      /** The title of the step's stage. */
      title: z.string(),
      /** A plan verb, such as `stop`, `start` or `upgrade`. */
      verb: z.string(),
      /** The condition of a `wait` or `check` step. */
      condition: conditionSchema.nullable(),
      /** The release that the step's servers run from their next start; null if unchanged. */
      release,
      servers: z.array(z.string()),
      /**
       * For a step that edits settings, the changes that can be confirmed by querying a running server. `value` is the
       * value that is set or removed.
       */
      settings: z.array(z.strictObject({ server: z.string(), key: z.string(), value: z.string() })).optional(),
      groups: z.array(z.string()),
      hand: instructions,
      before: z.array(conditionSchema),
      after: z.array(conditionSchema),
      /** The step's duration in the rehearsal; null if it was not rehearsed. */
      ms: z.number().nullable(),
      /** Why no rollback is possible from this step on; null if it is possible. */
      noReturn: z.string().nullable(),
      back: z
        .strictObject({
          hand: instructions,
          /** The preconditions of the rollback, which do not apply if the step itself has failed. */
          before: z.array(conditionSchema),
          after: z.array(conditionSchema),
          verb: z.string(),
          condition: conditionSchema.nullable(),
          tasks: z.array(rollbackTask),
        })
        .nullable(),
      /** How a rollback can lose data once this step has begun. Several steps can have the same warning. */
      backWarnings: z.array(z.string()).optional(),
      /** A description of the data that the step itself loses, in a plan that demonstrates a wrong procedure. */
      harm: z.string().optional(),
      /** The outages that begin with this step, as the runbook announces them. */
      outages: z
        .array(
          z.strictObject({ group: z.string(), resumes: z.number().int(), seconds: z.tuple([z.number(), z.number()]) }),
        )
        .optional(),
    }),
  ),
  /**
   * The work before the first step (`preparation`), before the first rollback (`beforeRollback`), and once no rollback
   * is needed any more (`cleanup`).
   */
  preparation: instructions,
  beforeRollback: instructions,
  cleanup: instructions,
  /** The guarantees that the plan changes, with their new values. Null if they were not examined. */
  changes: z.array(z.strictObject({ server: z.string(), guarantee: guaranteeSchema, after: z.string() })).nullable(),
  /**
   * Warnings to read before beginning: the dangers, the risks that the upgrade adds, and the risks that were accepted
   * with `--accept`.
   */
  warnings: z.array(z.string()),
  /** What the operator has to decide, and the errors to fix in the files, before the first step. */
  decisions: z.array(z.string()),
  fixFirst: z.array(z.string()),
  /** The `backWarnings` of the steps, with their commands. */
  rollbackWarnings: z.array(z.strictObject({ steps: z.array(z.number().int()), hand: instructions })),
  /** The titles of the verification tasks after the last step. */
  verification: z.array(z.string()),
  /** The groups that enter controller mode without a check for the leftovers of an earlier attempt. */
  uncheckedGroups: z.array(z.string()).optional(),
});

/** The schema of `steps.json`, the machine-readable runbook. */
export const stepsFileSchema = z.preprocess(migrateStepsFile, content);

export type StepsFile = z.infer<typeof stepsFileSchema>;

interface Upgrade {
  readonly plan: UpgradePlan;
  readonly from: Target;
  readonly to: Target;
}

type Assessed = RunbookSections & {
  readonly fixFirst?: readonly string[];
  readonly outages?: readonly Outage[];
  readonly conclusion?: GoAheadConclusion;
};

/**
 * Writes `steps.json`, the machine-readable runbook, to a folder.
 * @param result the result of the rehearsal; null for a dry run
 */
export function writeStepsFile(
  folder: string,
  upgrade: Upgrade,
  script: readonly ScriptStep[],
  result: RehearsalResult | null,
  around: Assessed,
): void {
  writeFileSync(
    path.join(folder, stepsFileName),
    `${JSON.stringify(buildStepsFile(upgrade, script, result, around), null, 1)}\n`,
  );
}

export function buildStepsFile(
  { plan, from, to }: Upgrade,
  script: readonly ScriptStep[],
  result: RehearsalResult | null,
  around: Assessed,
): StepsFile {
  const warnings = around.backWarnings.flatMap(({ instruction, steps }) => {
    const text = instructionText(instruction);
    return steps.map((number) => ({ number, text }));
  });
  const warningsOf = Map.groupBy(warnings, ({ number }) => number);
  const members = [...new Set(script.flatMap((step) => step.members))];
  const leaving = members.filter(({ earlierSettings }) => earlierSettings !== undefined);
  const controllers = [...script.flatMap(brokersEnteringControllerMode), ...leaving][0]?.labels.controllers;
  return {
    version: 2,
    title: translated(plan.title),
    ...(currentLanguage() !== 'en' && { language: currentLanguage() }),
    from: from.rocketmq,
    to: to.rocketmq,
    ...(around.conclusion?.hasWindow === false && {
      refusal: [around.conclusion.text, ...around.conclusion.changes].join(' '),
    }),
    servers: members.map((member) => ({
      name: nameOf(member),
      role: member.role,
      group: member.group,
      address: member.labels.address ?? member.address,
      runs: !member.joins,
      release: { from, to }[initialSide(plan, member)].rocketmq,
    })),
    ...(controllers && { controllers: controllers.split(';') }),
    steps: script.map((step) => {
      const { number, action, effects, groups, before, after, rollback, noReturn } = step;
      const executed = result?.run.steps.find((step) => step.step.number === number && step.outcome === 'held');
      const outages = (around.outages ?? []).flatMap(({ group, stops, resumes, seconds: [least, most] }) =>
        stops === number && resumes !== null ? [{ group, resumes, seconds: [least, most] as [number, number] }] : [],
      );
      return {
        number,
        title: stageTitle(step),
        verb: action.verb,
        condition: conditionOf(action),
        release: effects.release === undefined ? null : { from, to }[effects.release].rocketmq,
        servers: step.members.map(nameOf),
        ...(outages.length > 0 && { outages }),
        ...(step.harm !== null && { harm: step.harm.what }),
        ...((effects.files === 'sets' || effects.files === 'removes') && {
          settings: comparableSettings(step, script),
        }),
        groups: [...groups],
        hand: step.hand.map(stored),
        before: [...before],
        after: [...after],
        ms: executed === undefined ? null : Math.round(executed.ms),
        noReturn,
        back: rollback === null ? null : { ...storedRollback(rollback), tasks: rollback.tasks.map(storedTask) },
        ...(warningsOf.has(number) && { backWarnings: warningsOf.get(number)!.map(({ text }) => text) }),
      };
    }),
    preparation: around.preparation.flatMap(({ hand }) => hand.map(stored)),
    beforeRollback: around.beforeRollback.map(stored),
    cleanup: around.cleanup.map(stored),
    warnings: [...around.mistakes, ...around.dangers, ...around.risks, ...acceptedTexts(around.settlement)].map(
      displayText,
    ),
    decisions: around.decisions.map(displayText),
    fixFirst: (around.fixFirst ?? []).map(displayText),
    rollbackWarnings: around.backWarnings.map(({ instruction, steps }) => ({
      steps: [...steps],
      hand: [stored(instruction)],
    })),
    verification: around.verification.map(({ title }) => title),
    changes: around.changes.map((change) => ({
      server: nameOf(change.member),
      guarantee: change.guarantee,
      after: change.after,
    })),
  };
}

function storedRollback({ action, hand, before, after }: ScriptRollback | RollbackTask) {
  return {
    verb: action.verb,
    condition: conditionOf(action),
    hand: hand.map(stored),
    before: [...before],
    after: [...after],
  };
}

function storedTask(task: RollbackTask): z.infer<typeof rollbackTask> {
  const { title, place, onlyIf, master, members } = task;
  return { title, place, onlyIf, master: nameOf(master), servers: members.map(nameOf), ...storedRollback(task) };
}

const conditionOf = (action: PlanAction) => effectsOf(action).condition ?? null;
const nameOf = ({ labels, name }: SiteMember) => labels.name ?? name;

/**
 * Returns the changes of an edit that can be compared with the settings of a running server: plain values of keys that
 * no later step changes. Servers can report addresses and lists in another form.
 */
function comparableSettings(
  step: ScriptStep,
  script: readonly ScriptStep[],
): NonNullable<StepsFile['steps'][number]['settings']> {
  return step.members.flatMap((member) => {
    const given = member.settings ?? member.prepared.config;
    const later = script.slice(step.number).filter(({ members }) => members.includes(member));
    const changedAgain = new Set(
      later.flatMap(({ effects }) => effects.removedKeys ?? keyChanges(effects, {}).map(({ key }) => key)),
    );
    return keyChanges(step.effects, given).flatMap(({ key, from, to }) => {
      const value = to ?? from ?? '';
      const isPlain = /^[\w.]+$/.test(value) && maskedSettingValue(key, value) === value;
      return isPlain && !changedAgain.has(key) ? [{ server: nameOf(member), key, value }] : [];
    });
  });
}

function stored(instruction: Instruction): StepsFile['steps'][number]['hand'][number] {
  const { host, parts } = instruction;
  const commands = parts.flatMap((part) =>
    part.kind === 'shell' || (part.kind === 'command' && !part.readOnly) ? [commandLine(part)] : [],
  );
  return { host, parts: [...parts], text: instructionText(instruction), commands };
}
