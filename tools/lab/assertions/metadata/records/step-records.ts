// The records that only steps create. Most provoke a bug of Apache RocketMQ, which would hide others in every audit.
import { randomBytes } from 'node:crypto';
import { buildSendBatchRequest } from '../../../../../reference-impl/client/send-request.ts';
import { expectSuccess } from '../../../../../reference-impl/client/refused.ts';
import { RequestCode } from '../../../../../reference-impl/remoting/codes.ts';
import type { RequestInit } from '../../../../../reference-impl/remoting/types.ts';
import type { PlannedServer } from '../../../cluster/plan-servers.ts';
import { topic, type Trial } from '../../../trial/trial.ts';
import { tableCopyDeadline } from '../../replication/replica-logs.ts';
import { subscriptionGroupDefaults } from '../copied-tables.ts';
import type { StoredRecord } from './read-answers.ts';
import {
  coldDataLimitRecord,
  lightOffsetRecord,
  readPermissionRecord,
  requestModeRecord,
  topicRecord,
  queueRecord,
} from './record-kinds.ts';
import { RememberedRecords } from './remembered-records.ts';

export interface StepRecord extends StoredRecord {
  /** Identifies the wait for a replica's copy, for known issues. */
  readonly id: string;
  /** A field and its value, which show that the master has made the record. */
  readonly shows: readonly [field: string, value: string];
  make(trial: Trial, address: string): Promise<unknown>;
}

const popGroup = 'GID_switched_to_pop';
const forbiddenGroup = 'GID_forbidden_to_read';
const lightOffset = { topic: '%LMQ%queue', consumerGroup: '%LMQ%group', queueId: 0, offset: 7 };
const coldGroup = 'GID_cold_data';
const staticTopicName = 'SwitchlabStatic';
const batchTopicName = 'SwitchlabBatches';

export const stepRecords = {
  requestMode: {
    ...requestModeRecord(popGroup),
    id: 'request-mode-copied',
    shows: ['mode', 'POP'],
    make: ({ operator }, address) =>
      operator.setRequestMode(address, { topic, consumerGroup: popGroup, mode: 'POP', popShareQueueNum: 2 }),
  },
  readPermission: {
    ...readPermissionRecord(topic, forbiddenGroup),
    id: 'read-permission-kept',
    shows: ['readable', 'false'],
    async make({ operator }, address) {
      await operator.createSubscriptionGroup(address, { ...subscriptionGroupDefaults, groupName: forbiddenGroup });
      await operator.mayRead(address, forbiddenGroup, topic, false);
    },
  },
  lightOffset: {
    ...lightOffsetRecord(lightOffset.topic, lightOffset.consumerGroup),
    id: 'light-offset-copied',
    shows: ['offset', String(lightOffset.offset)],
    make: ({ operator }, address) => operator.commitOffset(address, lightOffset),
  },
  staticTopic: {
    ...topicRecord(staticTopicName),
    id: 'static-topic-kept',
    shows: ['totalQueues', '2'],
    make: (trial, address) => call(trial, address, staticTopicRequest(trial.group)),
  },
  batchTopic: {
    ...topicRecord(batchTopicName),
    id: 'batch-topic-copied',
    shows: ['queue.type', 'BatchCQ'],
    make: ({ operator }, address) =>
      operator.createTopic(address, {
        topicName: batchTopicName,
        readQueueNums: 1,
        writeQueueNums: 1,
        perm: 6,
        attributes: '+queue.type=BatchCQ',
      }),
  },
  batchQueue: {
    ...queueRecord(batchTopicName),
    id: 'batch-queue-copied',
    shows: ['offset', '3'],
    make: (trial, address) => sendBatch(trial, address),
  },
  coldDataLimit: {
    ...coldDataLimitRecord(coldGroup),
    id: 'cold-data-limit-kept',
    shows: [coldGroup, '4096'],
    make: (trial, address) =>
      call(trial, address, {
        code: RequestCode.UPDATE_COLD_DATA_FLOW_CTR_CONFIG,
        body: Buffer.from(`${coldGroup}=4096\n`),
      }),
  },
} satisfies Record<string, StepRecord>;

/** @param servers default: the master */
export async function makeRecord(trial: Trial, record: StepRecord, servers?: readonly PlannedServer[]): Promise<void> {
  for (const server of servers ?? [await trial.master()]) await record.make(trial, trial.cluster.addressOf(server));
  await trial.with(RememberedRecords).remember(record, record.shows);
}

export const awaitRecord =
  (record: StepRecord) =>
  (trial: Trial, server: PlannedServer): Promise<void> =>
    trial.with(RememberedRecords).awaitOn(server, record, { ...tableCopyDeadline(trial, 'switch'), id: record.id });

async function call({ operator }: Trial, address: string, request: RequestInit): Promise<void> {
  expectSuccess(address, request.code, await operator.ask(address, request));
}

/** Maps each of two logical queues to the physical queue with the other's id, so that a lost mapping matters. */
function staticTopicRequest(bname: string): RequestInit {
  const hostedIn = (queueId: number) => [
    { bname, gen: 0, queueId, logicOffset: 0, startOffset: 0, endOffset: -1, timeOfStart: -1, timeOfEnd: -1 },
  ];
  const hostedQueues = { 0: hostedIn(1), 1: hostedIn(0) };
  const mapping = { topic: staticTopicName, bname, scope: '__global__', epoch: 3, totalQueues: 2, hostedQueues };
  return {
    code: RequestCode.UPDATE_AND_CREATE_STATIC_TOPIC,
    extFields: {
      topic: staticTopicName,
      defaultTopic: 'TBW102',
      readQueueNums: '2',
      writeQueueNums: '2',
      perm: '6',
      topicFilterType: 'SINGLE_TAG',
      order: 'false',
      force: 'false',
    },
    body: Buffer.from(JSON.stringify(mapping)),
  };
}

async function sendBatch(trial: Trial, address: string): Promise<void> {
  const queue = { topic: batchTopicName, brokerName: trial.group, queueId: 0 };
  const messages = ['a', 'b', 'c'].map((text) => ({ body: Buffer.from(text) }));
  const context = { release: 'new', producerGroup: 'PID_batches', bornTimestamp: Date.now(), uniqKey } as const;
  await call(trial, address, buildSendBatchRequest(queue, messages, context));
}

const uniqKey = (): string => randomBytes(16).toString('hex').toUpperCase();
