import { SetupError } from '../../../base/errors.ts';
import type { Settings } from '../../../base/input/settings-file.ts';
import type { PlanStage, PlanStep, UpgradePlan } from '../../../lab/upgrade/plan-file.ts';
import { keptSettings } from '../../../lab/user-cluster/kept-settings.ts';
import { Deployment } from '../../../model/deployment/deployment.ts';
import { laterReleases } from '../../doctor/releases/better-release.ts';
import { confFileOf } from '../site/conf-file-of.ts';
import type { Upgrade } from './fit.ts';
import { asControllerModeDeployment } from './in-controller-mode.ts';

/**
 * Adds steps to a plan that give each broker the recommended settings, and those that the user chose, before it starts.
 * Throws `SetupError` if a chosen setting cannot be applied.
 */
export function withWantedSettings(plan: UpgradePlan, upgrade: Upgrade, chosen: Settings): UpgradePlan {
  for (const [key, value] of Object.entries(chosen)) assertConfigurable(key, String(value), upgrade);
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
  if (to.rocketmq === null || from.rocketmq === to.rocketmq || start.controller === 'none') return {};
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

/** A rehearsal applies the value unchanged, so it must not be a path or an address that leads to the user's cluster. */
function assertConfigurable(key: string, value: string, { to }: Upgrade): void {
  const file = confFileOf('broker', to, { [key]: value });
  if (!file.keys.has(key)) throw new SetupError(`--configure ${key}: brokers of ${file.version} have no such setting.`);
  const kept = keptSettings(file, 'broker').config[key];
  if (kept === undefined || key === 'brokerPermission' || key === 'enableDLegerCommitLog')
    throw new SetupError(
      `--configure ${key}: a plan cannot change names, roles, addresses, paths, secrets or the layout of a store. Change it in your files.`,
    );
  if (kept !== value) throw new SetupError(`--configure ${key}=${value}: a broker would read that value as ${kept}.`);
}
