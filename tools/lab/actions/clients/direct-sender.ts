import { systemClock } from '../../../../reference-impl/base/clock.ts';
import { requestOf } from '../../../../reference-impl/client/call.ts';
import {
  outcomeOfFailure,
  outcomeOfResponse,
  type SendOutcome,
} from '../../../../reference-impl/client/send-outcome.ts';
import { type MessageInit, sendBatchRequest, sendRequest } from '../../../../reference-impl/client/send-request.ts';
import {
  createTransactionProducer,
  type TransactionProducer,
} from '../../../../reference-impl/client/transaction-producer.ts';
import { parseOffsetMsgId, uniqKeySource } from '../../../../reference-impl/message/ids.ts';
import { PropertyName } from '../../../../reference-impl/message/properties.ts';
import { createRemotingClient } from '../../../../reference-impl/remoting/client.ts';
import { endTransaction } from '../../../../reference-impl/remoting/commands/produce/end-transaction.ts';
import type { RemotingClient } from '../../../../reference-impl/remoting/types.ts';
import { ignoreUnlessLabBug } from '../../../base/errors.ts';
import { singleQueueTopic as topic } from '../../assertions/replication/copied-queue.ts';
import { clientOptions } from '../../cluster/client-options.ts';
import { addressOf, type PlannedServer } from '../../cluster/plan-servers.ts';
import { pendingIntervals } from '../../traffic/pending-options.ts';
import type { Trial } from '../../trial/trial.ts';
import { contentsOf } from '../../traffic/lab-messages.ts';

const producerGroup = 'PG_direct';
const half = { [PropertyName.TRAN_MSG]: 'true', [PropertyName.PGROUP]: producerGroup };

/** A tagged message has at least this many bytes of properties, so that a slow link takes a while to copy them. */
export const taggedPropertyBytes = 16_000;
const notes = Object.fromEntries(
  Array.from({ length: taggedPropertyBytes / 1000 }, (_, i) => [`note${i}`, 'x'.repeat(1000)]),
);

/** The properties of each kind of direct message, and the check that reports its loss. */
export const directKinds = {
  ordinary: { check: 'message', properties: {} },
  batch: { check: 'message', properties: {} },
  ordered: { check: 'message', properties: { __SHARDINGKEY: 'direct' } },
  /** Read with a subscription to its tag. */
  tagged: { check: 'message', properties: notes },
  delayed: { check: 'timer', properties: { [PropertyName.DELAY]: '2' } },
  timer: { check: 'timer', properties: {} },
  transactional: { check: 'transaction', properties: half },
  /** Committed only when a broker checks the transaction. */
  'undecided transactional': { check: 'transaction', properties: half },
} as const;

export type DirectKind = keyof typeof directKinds;

export interface DirectMessage {
  readonly key: string;
  readonly kind: DirectKind;
  readonly dueMs: number | null;
}

const bodyBytes = 100;
/** Longer than a master waits for its disk or its slaves by default, so that its own answer is seen. */
const timeoutMs = 8_000;
/** The value of `commitOrRollback` for a commit. */
const commit = 8;

/** @param bornMs a batch has only one born timestamp */
export function initOf({ key, kind, dueMs }: DirectMessage, bornMs?: number): MessageInit {
  const contents = contentsOf(key, bodyBytes, bornMs);
  const timer = kind === 'timer' && { TIMER_DELIVER_MS: String(dueMs) };
  return { ...contents, properties: { ...contents.properties, ...directKinds[kind].properties, ...timer } };
}

/** Sends requests to a given broker, once each. */
export class DirectSender implements AsyncDisposable {
  readonly #trial: Trial;
  readonly #remoting: RemotingClient;
  readonly #uniqKey = uniqKeySource(Uint8Array.of(127, 0, 0, 1), systemClock);
  #transactions: TransactionProducer | null = null;

  constructor(trial: Trial) {
    this.#trial = trial;
    this.#remoting = createRemotingClient(clientOptions(trial.cluster, [], 'new'));
  }

  /** @param messages one message, or those of a batch */
  async send(server: PlannedServer, messages: readonly DirectMessage[]): Promise<SendOutcome> {
    const first = messages[0]!;
    if (directKinds[first.kind].check === 'transaction') await this.#answerChecks();
    const target = { topic, brokerName: server.member!.group.group, queueId: 0, address: addressOf(server) };
    const context = {
      release: server.target.release,
      producerGroup,
      bornTimestamp: Date.now(),
      uniqKey: this.#uniqKey,
    };
    const msgId = this.#uniqKey();
    const request =
      first.kind === 'batch'
        ? sendBatchRequest(
            target,
            messages.map((one) => initOf(one, context.bornTimestamp)),
            context,
          )
        : sendRequest(target, { ...initOf(first), msgId }, context);
    const outcome = await this.#remoting.invoke(target.address, request, timeoutMs).then(
      (answer) => outcomeOfResponse(target, answer, Date.now() - context.bornTimestamp),
      (thrown: unknown) => outcomeOfFailure(target, thrown),
    );
    if (first.kind === 'transactional' && outcome.kind === 'SEND_OK') await this.#commit(msgId, outcome);
    return outcome;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([this.#remoting.close(), this.#transactions?.close()]);
  }

  async #commit(msgId: string, { address, brokerName, queueOffset, offsetMsgId }: SendOutcome): Promise<void> {
    const request = requestOf(endTransaction, {
      topic,
      producerGroup,
      tranStateTableOffset: queueOffset,
      commitLogOffset: parseOffsetMsgId(offsetMsgId!)!.physicalOffset,
      commitOrRollback: commit,
      fromTransactionCheck: false,
      msgId,
      transactionId: msgId,
      bname: brokerName,
    });
    // A broker that misses or rejects the decision checks the transaction later.
    await this.#remoting.invoke(address!, request, timeoutMs).catch(ignoreUnlessLabBug);
  }

  async #answerChecks(): Promise<void> {
    const { cluster } = this.#trial;
    this.#transactions ??= await createTransactionProducer({
      ...clientOptions(cluster, cluster.addresses('namesrv'), 'new'),
      ...pendingIntervals,
      producerGroup,
      topic,
      checkLocalTransaction: () => 'COMMIT_MESSAGE',
    });
  }
}
