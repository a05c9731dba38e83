import { OffsetReset } from '../assertions/metadata/offset-reset.ts';
import { switchGroupToPop } from '../assertions/metadata/request-mode.ts';
import type { Trial } from '../trial/trial.ts';
import { setTopicPermission, wipeWritePermission } from './operator.ts';

/** The operator commands that name no server, by their phrase in the step "an operator {order}". */
export const operatorCommands: Readonly<Record<string, (trial: Trial) => Promise<void>>> = {
  'sets a consumer group back': (trial) => trial.with(OffsetReset).reset(),
  'switches a consumer group to POP': switchGroupToPop,
  'wipes the write permission of the group': wipeWritePermission,
  'makes the topic read-only': (trial) => setTopicPermission(trial, 4),
  'makes the topic writable again': (trial) => setTopicPermission(trial, 6),
};
