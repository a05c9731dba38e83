import { convertSettingValue } from '../../../../reference-impl/config/convert.ts';
import type { KeySpec } from '../../../../reference-impl/config/key-table.ts';
import { SetupError } from '../../../base/errors.ts';
import { type Settings, isSettingTrue } from '../../../base/input/settings-file.ts';
import { keepAllMessagesSettings } from '../../../lab/settings/keep-all-messages.ts';
import { goesBack, type PlanStage, type PlanStep, type UpgradePlan } from '../../../lab/upgrade/plan-file.ts';
import { perReplicaKeys, copySettingsForScenario } from '../../../lab/user-cluster/scenario-copy.ts';
import { upgradedRoles } from '../../../lab/upgrade/script/plan-requirements.ts';
import { isAtLeastRelease } from '../../../lab/upgrade/script/release-ranges.ts';
import { Deployment } from '../../../model/deployment/deployment.ts';
import { issuesOfLaterReleases } from '../../doctor/releases/compared-releases.ts';
import { confFileOf } from '../site/conf-file-of.ts';
import type { UpgradeInput } from '../site/server.ts';
import {
  advisedSettingsOf,
  asControllerModeDeployment,
  isLeftToUser,
  isReplicationKey,
} from '../../doctor/releases/upgraded-files.ts';
import { hazardTexts, unsafeChangesOf } from './store-changes.ts';
import { unprovenSetting } from './unproven-settings.ts';
import { effectsOf } from '../../../lab/upgrade/verbs/verbs.ts';
import { namesSingleReplicas } from '../../../lab/upgrade/format/selectors.ts';

/**
 * Adds steps to a plan that give each broker the recommended settings, and those that the user chose, before it starts.
 * Throws `SetupError` if a chosen setting cannot be applied.
 */
export function addConfigureSteps(plan: UpgradePlan, upgrade: UpgradeInput, chosen: Settings): UpgradePlan {
  for (const [key, value] of Object.entries(chosen)) assertValid(key, String(value), upgrade);
  assertSafeForStores(chosen, upgrade);
  assertRehearsable(chosen, upgrade);
  if (Object.keys(chosen).length > 0 && plan.stages.every((stage) => stepsToConfigureBefore(stage).length === 0))
    throw new SetupError(
      `--configure: the plan ${plan.name} does not restart the brokers. Use --goal restart afterwards.`,
    );
  const { replication, others } = advisedSettings(plan, upgrade);
  const withSteps = (stage: PlanStage): PlanStage => {
    const places = stepsToConfigureBefore(stage);
    const steps = stage.steps.flatMap((step): PlanStep[] => {
      // Add the recommended replication settings only where the plan asks for them (`keep synchronous`) or restarts
      // replicas one at a time. If a plan restarts a whole group at once, its author decides how the group replicates,
      // and the rules about step order check that decision.
      const recommended =
        effectsOf(step.do).files === 'completes' || step.on === 'it' || namesSingleReplicas(step) ? replication : {};
      const of = { recommended, chosen: { ...others, ...chosen } };
      if (!places.includes(step) || Object.keys({ ...recommended, ...of.chosen }).length === 0) return [step];
      return [
        { do: { verb: 'configure', of }, on: step.on, names: step.names, groups: step.groups, place: step.place },
        step,
      ];
    });
    return { ...stage, steps };
  };
  const stages = plan.stages.map(withSteps).map((stage) => withWholeRecovery(stage, upgrade));
  const early = Object.fromEntries(Object.entries(others).filter(([key]) => !Object.hasOwn(chosen, key)));
  const sharesImage = upgrade.servers.some(({ role, container }) => role === 'broker' && (container?.count ?? 1) > 1);
  const first = stages.findIndex((stage) => /^each (slave|master)$/.test(stage.for));
  if (plan.start.roles !== 'dledger' || !sharesImage || first === -1 || Object.keys(early).length === 0)
    return { ...plan, stages };
  // Configure all replicas before the first one is upgraded. The pods of a DLedger group each have their own file, but
  // upgrading the first pod switches the image of all of them.
  const step: PlanStep = {
    do: { verb: 'configure', of: { recommended: {}, chosen: early } },
    on: 'replicas',
    place: stages[first]!.steps[0]!.place,
    isPrecaution: true,
    note: 'This protects {name} if it restarts before its turn. Its own steps repeat the edit.',
    rollback: { hand: ['Skip this if the rollback has already restarted {name}.', { use: 'undo' }] },
  };
  return { ...plan, stages: stages.toSpliced(first, 0, { title: 'Configure', for: 'each group', steps: [step] }) };
}

/** From 5.4.0 on, a seeded replica builds its queues from only the last files of its log, unless it is told otherwise. */
function withWholeRecovery(stage: PlanStage, { to }: UpgradeInput): PlanStage {
  const chosen = { commitLogRecoverMaxNum: 1_000_000 };
  const isSet = stage.steps.some((step) => effectsOf(step.do).setKeys?.commitLogRecoverMaxNum !== undefined);
  if (isSet || !isAtLeastRelease('5.4.0', to)) return stage;
  const withSetting = (step: PlanStep): PlanStep[] => {
    if (effectsOf(step.do).store !== 'seeds') return [step];
    const { on, names, groups, place, avoids } = step;
    return [step, { do: { verb: 'configure', of: { recommended: {}, chosen } }, on, names, groups, place, avoids }];
  };
  return { ...stage, steps: stage.steps.flatMap(withSetting) };
}

/**
 * Returns the steps of a stage before which a step that configures the brokers can be inserted. A `keep synchronous`
 * step is preferred, because it keeps existing values.
 */
function stepsToConfigureBefore({ for: selector, steps }: PlanStage): PlanStep[] {
  const synchronous = steps.filter((step) => effectsOf(step.do).files === 'completes');
  if (synchronous.length > 0) return synchronous;
  const isOnBrokers = ({ on }: PlanStep) =>
    /^(each slave|each master|master|slaves|replicas)$/.test(on === 'it' ? selector : on);
  return steps.filter((step) => effectsOf(step.do).process === 'starts' && isOnBrokers(step));
}

/** The settings that are advised for the new release and mode, except for keys that the plan sets itself. */
function advisedSettings(
  plan: UpgradePlan,
  { servers, from, to }: UpgradeInput,
): Record<'replication' | 'others', Settings> {
  const { start, stages } = plan;
  const settings: Settings = Object.assign(
    {},
    ...stages.flatMap(({ steps }) => steps.map((step) => effectsOf(step.do).setKeys)),
  );
  const entersMode = start.roles !== 'elected' && (start.groupsJoin || isSettingTrue(settings.enableControllerMode));
  const isUpgrade = from.rocketmq !== to.rocketmq && upgradedRoles(plan).has('broker');
  // The plan's own way back would not know of added settings.
  if (to.rocketmq === null || !(entersMode || isUpgrade) || goesBack(plan)) return { replication: {}, others: {} };
  const given = new Deployment(
    servers.flatMap(({ hasFile, file }) => (hasFile ? file : [])),
    [],
  );
  const advice = issuesOfLaterReleases(entersMode ? asControllerModeDeployment(given) : given, to.rocketmq).find(
    ({ version }) => version === to.rocketmq,
  );
  const { keys } = confFileOf('broker', to, {});
  const advised = Object.entries({
    ...(advice && advisedSettingsOf(advice)),
    // Turn on slaveReadEnable when fixed-role 4.x brokers enter controller mode, because a 4.x slave serves consumers
    // regardless of this key.
    ...(entersMode && start.roles === 'fixed' && from.release === 'old' && { slaveReadEnable: true }),
  })
    .filter(([key, value]) => !isLeftToUser(value) && key !== unprovenSetting.key)
    .filter(([key]) => keys.has(key) && !Object.hasOwn(settings, key));
  const { replication = [], others = [] } = Object.groupBy(advised, ([key]) =>
    isReplicationKey(key) ? 'replication' : 'others',
  );
  return { replication: Object.fromEntries(replication), others: Object.fromEntries(others) };
}

function assertValid(key: string, value: string, { to }: UpgradeInput): void {
  const { keys, version } = confFileOf('broker', to, { [key]: value });
  const spec = keys.get(key)?.spec;
  if (spec === undefined) throw new SetupError(`--configure ${key}: brokers of ${version} have no such setting.`);
  // Accept any string value. It can be a secret, so it must never be quoted in an error message.
  if (spec.kind === 'string') return;
  const read = convertSettingValue(spec, value, version);
  if (read === undefined)
    throw new SetupError(`--configure ${key}=${value}: a broker would ignore that value. Use ${formOf(spec)}.`);
  if (read === false && value.toLowerCase() !== 'false')
    throw new SetupError(`--configure ${key}=${value}: a broker would read that value as false. Use true or false.`);
}

function formOf({ kind, words, unit }: KeySpec<unknown>): string {
  if (words !== undefined) return `one of ${words.join(', ')}`;
  const number = kind === 'double' ? 'a number' : `a whole number that fits a Java ${kind}`;
  return unit === undefined ? number : `${number}, without a suffix: the unit is ${unit}`;
}

function assertSafeForStores(chosen: Settings, { servers, to }: UpgradeInput): void {
  const { pairs } = confFileOf('broker', to, chosen).facts;
  if (pairs.length === 0) return;
  for (const { file } of servers.filter(({ role, joins }) => role === 'broker' && !joins)) {
    const [change] = unsafeChangesOf(file, [...file.facts.pairs, ...pairs], to);
    if (change !== undefined)
      throw new SetupError(
        `--configure ${change.key}=${change.to}: the broker of ${file.path} has ${change.from}, and that change is unsafe on an existing store. ${hazardTexts()[change.hazard]} Use the value for a new broker group.`,
      );
  }
}

/**
 * Throws `SetupError` for a chosen setting that is not safe to rehearse. A rehearsal applies the values unchanged, so
 * none may be a path or an address that leads to the user's cluster.
 */
function assertRehearsable(chosen: Settings, { to }: UpgradeInput): void {
  const applied = {
    ...copySettingsForScenario(confFileOf('broker', to, chosen), 'broker'),
    ...keepAllMessagesSettings,
  };
  const key = Object.keys(chosen).find(
    (chosenKey) =>
      !Object.hasOwn(applied, chosenKey) || chosenKey === 'brokerPermission' || perReplicaKeys.includes(chosenKey),
  );
  if (key !== undefined)
    throw new SetupError(
      `--configure ${key}: a plan cannot change names, roles, addresses, paths, other free text, or settings that the rehearsal itself depends on. Change it in your files.`,
    );
}
