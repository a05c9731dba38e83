import { convertValue } from '../../../../reference-impl/config/convert.ts';
import type { KeySpec } from '../../../../reference-impl/config/key-table.ts';
import { SetupError } from '../../../base/errors.ts';
import type { Settings } from '../../../base/input/settings-file.ts';
import { keepAllMessagesSettings } from '../../../lab/settings/keep-all-messages.ts';
import type { PlanStage, PlanStep, UpgradePlan } from '../../../lab/upgrade/plan-file.ts';
import { replicaKeys, scenarioCopy } from '../../../lab/user-cluster/scenario-copy.ts';
import { Deployment } from '../../../model/deployment/deployment.ts';
import { laterReleases } from '../../doctor/releases/better-release.ts';
import { confFileOf } from '../site/conf-file-of.ts';
import type { Upgrade } from './fit.ts';
import { asControllerModeDeployment } from '../../doctor/releases/upgraded-files.ts';
import { hazardTexts, unsafeChangesOf } from './store-changes.ts';

/**
 * Adds steps to a plan that give each broker the recommended settings, and those that the user chose, before it starts.
 * Throws `SetupError` if a chosen setting cannot be applied.
 */
export function withWantedSettings(plan: UpgradePlan, upgrade: Upgrade, chosen: Settings): UpgradePlan {
  for (const [key, value] of Object.entries(chosen)) assertValid(key, String(value), upgrade);
  assertSafeForStores(chosen, upgrade);
  assertRehearsable(chosen, upgrade);
  if (Object.keys(chosen).length > 0 && plan.stages.every((stage) => placeIn(stage) === -1))
    throw new SetupError(
      `--configure: the plan ${plan.name} does not restart the brokers. Use --goal restart afterwards.`,
    );
  const recommended = recommendedSettings(plan, upgrade);
  const keys = Object.keys({ ...recommended, ...chosen });
  if (keys.length === 0) return plan;
  const withStep = (stage: PlanStage): PlanStage => {
    const at = placeIn(stage);
    if (at === -1) return stage;
    const { on, requirement } = stage.steps[at]!;
    const step: PlanStep = {
      do: { verb: 'configure', of: { recommended, chosen } },
      on,
      requirement,
      before: [],
      after: [],
      hand: [{ use: 'change' }],
      rollback: { do: { verb: 'restore', of: keys }, after: [], hand: [{ use: 'undo' }] },
    };
    return { ...stage, steps: stage.steps.toSpliced(at, 0, step) };
  };
  return { ...plan, stages: plan.stages.map(withStep) };
}

/** The index at which a stage can configure its brokers, or -1. It precedes `keep synchronous`, which keeps existing values. */
function placeIn({ for: selector, steps }: PlanStage): number {
  const synchronous = steps.findIndex((step) => step.do.verb === 'keep synchronous');
  if (synchronous !== -1 || (selector !== 'each slave' && selector !== 'each master')) return synchronous;
  return steps.findIndex((step) => step.do.verb === 'start' && step.on === 'it');
}

/**
 * The replication settings of the advice on the new release. Its other settings turn features off, such as
 * authorization, which only the user can decide.
 */
function recommendedSettings({ start }: UpgradePlan, { servers, from, to }: Upgrade): Settings {
  const keepsReleaseAndMode = from.rocketmq === to.rocketmq && start.roles === 'elected';
  if (to.rocketmq === null || keepsReleaseAndMode || start.controller === 'none') return {};
  const given = new Deployment(
    servers.flatMap(({ hasFile, file }) => (hasFile ? file : [])),
    [],
  );
  const after = start.roles === 'elected' ? given : asControllerModeDeployment(given);
  const advice = laterReleases(after, to.rocketmq).find(({ version }) => version === to.rocketmq);
  return Object.fromEntries(
    Object.entries(advice?.settings ?? {}).filter(
      ([key]) => key === 'allAckInSyncStateSet' || key === 'minInSyncReplicas',
    ),
  );
}

function assertValid(key: string, value: string, { to }: Upgrade): void {
  const { keys, version } = confFileOf('broker', to, { [key]: value });
  const spec = keys.get(key)?.spec;
  if (spec === undefined) throw new SetupError(`--configure ${key}: brokers of ${version} have no such setting.`);
  // A text can be a secret, so it is never quoted.
  if (spec.kind === 'string') return;
  const read = convertValue(spec, value, version);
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

function assertSafeForStores(chosen: Settings, { servers, to }: Upgrade): void {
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

/** A rehearsal applies the values unchanged, so none may be a path or an address that leads to the user's cluster. */
function assertRehearsable(chosen: Settings, { to }: Upgrade): void {
  const applied = { ...scenarioCopy(confFileOf('broker', to, chosen), 'broker'), ...keepAllMessagesSettings };
  const key = Object.keys(chosen).find(
    (one) => !Object.hasOwn(applied, one) || one === 'brokerPermission' || replicaKeys.includes(one),
  );
  if (key !== undefined)
    throw new SetupError(
      `--configure ${key}: a plan cannot change names, roles, addresses, paths, other free text, or settings that the rehearsal itself depends on. Change it in your files.`,
    );
}
