import { OffsetReset } from '../assertions/metadata/offset-reset.ts';
import { makeRecord, stepRecords } from '../assertions/metadata/records/step-records.ts';
import { failoverModes, prerequisites, type StepTraits } from '../settings/step-traits.ts';
import type { Trial } from '../trial/trial.ts';
import { setTopicPermission, wipeWritePermission } from './operator.ts';
import { deleteConsumerGroup, recreateTopic, resetOffsets, scaleWriteQueues } from './traffic-changes.ts';

export interface OperatorCommand {
  carryOut(trial: Trial): Promise<void>;
  readonly traits: StepTraits;
}

const afterTraffic: StepTraits = { needs: [prerequisites.traffic] };

const recreates: StepTraits = { ...afterTraffic, gives: [prerequisites.producing] };

/** The commands that change the traffic's own topic or consumer group. A search may give them between any faults. */
export const trafficChanges: Readonly<Record<string, OperatorCommand>> = {
  'deletes the topic and creates it again': { carryOut: (trial) => recreateTopic(trial), traits: recreates },
  'doubles the queues of the topic': { carryOut: (trial) => scaleWriteQueues(trial, 2), traits: afterTraffic },
  'halves the write queues of the topic': { carryOut: (trial) => scaleWriteQueues(trial, 0.5), traits: afterTraffic },
  "deletes the consumer's group": { carryOut: deleteConsumerGroup, traits: afterTraffic },
  "resets the consumer's offsets": { carryOut: resetOffsets, traits: afterTraffic },
};

/** The operator commands that name no server, by their phrase in the step "an operator {order}". */
export const operatorCommands: Readonly<Record<string, OperatorCommand>> = {
  'sets a consumer group back': {
    carryOut: (trial) => trial.with(OffsetReset).reset(),
    traits: afterTraffic,
  },
  ...trafficChanges,
  'deletes the topic on every replica and creates it again': {
    carryOut: (trial) => recreateTopic(trial, true),
    traits: recreates,
  },
  'switches a consumer group to POP': {
    carryOut: (trial) => makeRecord(trial, stepRecords.requestMode),
    traits: { ...afterTraffic, needsRelease5: true },
  },
  'forbids a consumer group to read': {
    carryOut: (trial) => makeRecord(trial, stepRecords.readPermission),
    traits: { ...afterTraffic, needsRelease5: true },
  },
  'resets the offset of a running consumer': {
    carryOut: (trial) => trial.with(OffsetReset).resetRunningConsumer(),
    traits: {
      ...afterTraffic,
      modes: failoverModes,
      needsRelease5: true,
      gives: ['an operator sets a consumer group back'],
    },
  },
  'creates a static topic': {
    carryOut: (trial) => makeRecord(trial, stepRecords.staticTopic),
    traits: { needsRelease5: true },
  },
  'creates a static topic on every replica': {
    carryOut: (trial) => makeRecord(trial, stepRecords.staticTopic, trial.running),
    traits: { needsRelease5: true, gives: ['an operator creates a static topic'] },
  },
  'creates a topic with batch queues': {
    carryOut: (trial) => makeRecord(trial, stepRecords.batchTopic),
    traits: { needsRelease5: true },
  },
  'limits the cold data of a consumer group': {
    carryOut: (trial) => makeRecord(trial, stepRecords.coldDataLimit),
    traits: { needsRelease5: true },
  },
  'limits the cold data of a consumer group on every replica': {
    carryOut: (trial) => makeRecord(trial, stepRecords.coldDataLimit, trial.running),
    traits: { needsRelease5: true, gives: ['an operator limits the cold data of a consumer group'] },
  },
  'wipes the write permission of the group': { carryOut: wipeWritePermission, traits: {} },
  'makes the topic read-only': { carryOut: (trial) => setTopicPermission(trial, 4), traits: {} },
  'makes the topic writable again': { carryOut: (trial) => setTopicPermission(trial, 6), traits: {} },
};
