import { OffsetReset } from '../assertions/metadata/offset-reset.ts';
import { forbidGroupToRead } from '../assertions/metadata/read-permission.ts';
import { switchGroupToPop } from '../assertions/metadata/request-mode.ts';
import { failoverModes, prerequisites, type StepTraits } from '../settings/step-traits.ts';
import type { Trial } from '../trial/trial.ts';
import { setTopicPermission, wipeWritePermission } from './operator.ts';

export interface OperatorCommand {
  carryOut(trial: Trial): Promise<void>;
  readonly traits: StepTraits;
}

const afterTraffic: StepTraits = { needs: [prerequisites.traffic] };

/** The operator commands that name no server, by their phrase in the step "an operator {order}". */
export const operatorCommands: Readonly<Record<string, OperatorCommand>> = {
  'sets a consumer group back': {
    carryOut: (trial) => trial.with(OffsetReset).reset(),
    traits: { ...afterTraffic, modes: failoverModes },
  },
  'switches a consumer group to POP': { carryOut: switchGroupToPop, traits: { ...afterTraffic, needsRelease5: true } },
  'forbids a consumer group to read': { carryOut: forbidGroupToRead, traits: { ...afterTraffic, needsRelease5: true } },
  'wipes the write permission of the group': { carryOut: wipeWritePermission, traits: {} },
  'makes the topic read-only': { carryOut: (trial) => setTopicPermission(trial, 4), traits: {} },
  'makes the topic writable again': { carryOut: (trial) => setTopicPermission(trial, 6), traits: {} },
};
