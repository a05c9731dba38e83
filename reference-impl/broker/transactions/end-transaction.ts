import { HALF_TOPIC } from '../../message/transaction-topics.ts';
import { decodeProperties, PropertyName } from '../../message/properties.ts';
import { decodeRecord } from '../../message/record.ts';
import { type StoredMessage, SysFlag } from '../../message/types.ts';
import { ResponseCode } from '../../remoting/codes.ts';
import { endTransaction } from '../../remoting/commands/produce/end-transaction.ts';
import { decodeHeader, type DecodedHeader, required } from '../../remoting/header.ts';
import type { Connection, RemotingCommand, ResponseInit } from '../../remoting/types.ts';
import { unsetRemark } from '../answers.ts';
import { type Broker, isSlave } from '../broker.ts';
import { notAvailable, overloadResponse } from '../send/refusals.ts';
import type { SendMessageHandler } from '../send/send-path.ts';
import { commitTransaction, commitRefusal } from './commit.ts';
import { toOpenHalfMessage } from './open-half-messages.ts';
import { isPastImmunityTime } from './verdict.ts';

type Header = DecodedHeader<typeof endTransaction.request>;

const notFound = failed('Find prepared transaction message failed');
const rolledBack: ResponseInit = { code: ResponseCode.SUCCESS, remark: unsetRemark };

/**
 * Handles END_TRANSACTION (37), making the checks in the same order as Apache RocketMQ. Returns undefined if the
 * response is sent later, or if there is none.
 */
export function handleEndTransaction(
  broker: Broker,
  sendPath: SendMessageHandler,
  request: RemotingCommand,
  connection: Connection,
): ResponseInit | undefined {
  const header = decodeHeader(endTransaction.request, request.extFields);
  const decision = required(header.commitOrRollback, 'commitOrRollback');
  const isCommit = decision === SysFlag.TRANSACTION_COMMIT;
  if (!isCommit && decision !== SysFlag.TRANSACTION_ROLLBACK && decision !== 0) return wrongDecision(broker);
  if (isSlave(broker)) return { code: ResponseCode.SLAVE_NOT_AVAILABLE, remark: unsetRemark };
  if (decision === 0) return undefined;
  if (broker.role.fenced) return commitRefusal(notAvailable(broker));
  const record = broker.store.lookMessage(required(header.commitLogOffset, 'commitLogOffset'));
  // Unlike Apache RocketMQ, verify that a record starts at the offset.
  if (record === null) return notFound;
  const half = decodeRecord(record);
  const { transactions } = broker;
  if (!transactions.isKnown(half)) {
    if (transactions.waitingCount >= broker.config.endTransactionPoolQueueCapacity) return overloadResponse;
    transactions.whenKnown(() => {
      const answer = handleEndTransaction(broker, sendPath, request, connection);
      if (answer !== undefined) connection.reply(request, answer);
    });
    return undefined;
  }
  const refusal = refusalOf(broker, header, half);
  if (refusal !== null) return refusal;
  if (isCommit) return commitTransaction(broker, sendPath.acknowledgements, half, request, connection);
  transactions.end(half, 'ROLLBACK');
  return rolledBack;
}

function refusalOf(broker: Broker, header: Header, half: StoredMessage): ResponseInit | null {
  const fromCheck = header.fromTransactionCheck === true;
  if (
    broker.release === 'new' &&
    !fromCheck &&
    isPastImmunityTime(toOpenHalfMessage(half), broker.clock.nowMs(), broker.config)
  ) {
    return { code: ResponseCode.ILLEGAL_OPERATION, remark: unsetRemark };
  }
  const group = decodeProperties(half.properties).get(PropertyName.PGROUP);
  if (group === undefined || group !== header.producerGroup) return failed('The producer group wrong');
  const offset = header.tranStateTableOffset;
  if (half.queueOffset !== offset) return failed('The transaction state table offset wrong');
  return half.topic === HALF_TOPIC ? null : notFound;
}

function wrongDecision({ release }: Broker): ResponseInit {
  const [where, line] = release === 'old' ? ['common', 60] : ['remoting', 69];
  return failed(
    'org.apache.rocketmq.remoting.exception.RemotingCommandException: commitOrRollback field wrong, ' +
      `org.apache.rocketmq.${where}.protocol.header.EndTransactionRequestHeader.checkFields(` +
      `EndTransactionRequestHeader.java:${line})`,
  );
}

function failed(remark: string): ResponseInit {
  return { code: ResponseCode.SYSTEM_ERROR, remark };
}
