// The phrases with which a scenario describes the steps of a plan. Each phrase runs the plan's next steps, and is
// rejected if those do something else. The scenario therefore tests the plan that operators get, apart from its
// workarounds, and cannot describe it wrongly.
import { isDeepStrictEqual } from 'node:util';
import { ScenarioError } from '../../../base/errors.ts';
import type { Condition } from '../conditions/condition.ts';
import type { InitialMasters, ScriptStep } from '../script/script-step.ts';
import type { Effects } from '../effects.ts';
import { actionText } from '../verbs/verbs.ts';

type Replicas = 'master' | 'slaves' | 'replicas';
type ActionTest = (effects: Effects) => boolean;

interface ActionPhrase {
  readonly does: ActionTest;
  /** Adjacent actions that the phrase includes if the plan has them. */
  readonly includes?: readonly ActionTest[];
  readonly on?: Replicas;
}

const has =
  (wanted: Effects): ActionTest =>
  (effects) =>
    Object.entries(wanted).every(([kind, value]) => isDeepStrictEqual(effects[kind as keyof Effects], value));
const waitsUntil = (condition: Condition) => has({ waits: 'until condition', condition });
const allowsWrites: ActionTest = ({ writes, setKeys }) => writes === 'allows' || setKeys?.brokerPermission === 6;

/**
 * The phrases that follow "the operator" in a scenario, each with the plan steps that it matches. "The master" is the
 * broker that had this role before the upgrade.
 */
export const upgradeActionPhrases = {
  'forbids writes to the group': {
    does: has({ writes: 'forbids' }),
    includes: [has({ appends: 'freezes' }), waitsUntil('not written')],
  },
  'allows writes again': { does: allowsWrites },
  'waits until the commit logs are equal': { does: waitsUntil('aligned') },
  'waits until the master has messages that its slaves lack': { does: waitsUntil('not aligned') },
  'waits until every message of the group is consumed': {
    does: waitsUntil('drained'),
    includes: [waitsUntil('nothing pending'), waitsUntil('topics known')],
  },
  'stops the slaves': { does: has({ process: 'stops' }), on: 'slaves' },
  'stops the master': { does: has({ process: 'stops' }), on: 'master' },
  'stops all replicas': { does: has({ process: 'stops' }), on: 'replicas' },
  "replaces each slave's store with a copy of the master's": {
    does: has({ copy: { from: 'master' } }),
    includes: [has({ store: 'backs up' }), has({ store: 'empties' })],
    on: 'slaves',
  },
  'empties each store except for topics.json and subscriptionGroup.json': {
    does: has({ removedFiles: { except: ['config/topics.json', 'config/subscriptionGroup.json'] } }),
    on: 'replicas',
  },
  'installs the new release': { does: has({ release: 'to' }) },
  'enables controller mode': {
    does: ({ setKeys }) => setKeys?.enableControllerMode === true,
    includes: [has({ files: 'removes' }), (effects) => effects.files === 'sets' && !allowsWrites(effects)],
  },
  'starts the old master': { does: has({ process: 'starts' }), on: 'master' },
  'starts the slaves': { does: has({ process: 'starts' }), on: 'slaves' },
  'starts all replicas': { does: has({ process: 'starts' }), on: 'replicas' },
} as const satisfies Record<string, ActionPhrase>;

/** The postconditions of a plan's step that a scenario can state. */
export const upgradeOutcomePhrases = {
  'the stores have equal commit logs': { condition: 'aligned', on: 'slaves' },
  'the upgraded master is elected': { condition: 'elected', on: 'master' },
  'an upgraded slave is elected': { condition: 'elected', on: 'slaves' },
  'the upgraded master joins the SyncStateSet': { condition: 'in the SyncStateSet', on: 'master' },
  'the upgraded slaves join the SyncStateSet': { condition: 'in the SyncStateSet', on: 'slaves' },
  'the upgraded master accepts writes': { condition: 'acknowledged', on: 'master' },
  'every upgraded replica refuses to start': { condition: 'does not serve', on: 'replicas' },
} as const satisfies Record<string, { condition: Condition; on: Replicas }>;

export type UpgradeActionPhrase = keyof typeof upgradeActionPhrases;
export type UpgradeOutcomePhrase = keyof typeof upgradeOutcomePhrases;

/**
 * Returns the last of the upcoming plan steps that a phrase covers. Throws `ScenarioError` if the plan continues
 * differently.
 * @param left the steps that have not run yet
 */
export function lastStepForPhrase(
  phrase: UpgradeActionPhrase,
  left: readonly ScriptStep[],
  masters: InitialMasters,
): ScriptStep {
  const last = stepsOf(upgradeActionPhrases[phrase], left, masters).at(-1);
  if (last !== undefined) return last;
  const [next] = left;
  if (next === undefined) throw new ScenarioError('The plan has no step left. Remove this step.');
  const [fitting] =
    Object.entries(upgradeActionPhrases).find(([, candidate]) => stepsOf(candidate, left, masters).length > 0) ?? [];
  const remedy = fitting === undefined ? `the plan is run up to step ${next.number}` : `the operator ${fitting}`;
  throw new ScenarioError(
    `The plan continues with step ${next.number} (${actionText(next.action)}). Write "${remedy}" here, or use another plan.`,
  );
}

/** The postcondition of `step` that a phrase states. Throws `ScenarioError` if the step has no such postcondition. */
export function postconditionForPhrase(
  phrase: UpgradeOutcomePhrase,
  step: ScriptStep,
  masters: InitialMasters,
): Condition {
  const { condition, on } = upgradeOutcomePhrases[phrase];
  if (step.after.includes(condition) && replicasOf(step, masters) === on) return condition;
  throw new ScenarioError(
    `The plan does not check this after step ${step.number} (${actionText(step.action)}). ` +
      `State it after a step on the ${on} that has "${condition}" under "after".`,
  );
}

function stepsOf({ does, includes = [], on }: ActionPhrase, left: readonly ScriptStep[], masters: InitialMasters) {
  const belongs = (step: ScriptStep) =>
    [does, ...includes].some((test) => test(step.effects)) && (on === undefined || replicasOf(step, masters) === on);
  const end = left.findIndex((step) => !belongs(step));
  const leading = end === -1 ? left : left.slice(0, end);
  return leading.some(({ effects }) => does(effects)) ? leading : [];
}

function replicasOf({ members }: ScriptStep, masters: InitialMasters): Replicas | null {
  if (members.some(({ group }) => group === null)) return null;
  const slaves = members.filter((member) => masters.get(member.group!) !== member).length;
  if (slaves === 0) return 'master';
  return slaves === members.length ? 'slaves' : 'replicas';
}
