import { pullMessage } from '../../remoting/commands/consume/pull-message.ts';
import { decodeHeader, required } from '../../remoting/header.ts';
import type { RemotingCommand } from '../../remoting/types.ts';

/** Bits of a pull's sysFlag (`PullSysFlag`). */
export const PullSysFlag = { COMMIT_OFFSET: 1, SUSPEND: 2, SUBSCRIPTION: 4, CLASS_FILTER: 8, LITE_PULL: 16 } as const;

export interface PullRequest {
  readonly consumerGroup: string;
  readonly topic: string;
  readonly queueId: number;
  readonly queueOffset: number;
  readonly maxMsgNums: number;
  readonly sysFlag: number;
  readonly commitOffset: number;
  readonly suspendTimeoutMillis: number;
  readonly subVersion: number | null;
  readonly subscription: string | null;
  readonly expressionType: string | null;
  /** Identifies a request from a Proxy. Null for a direct consumer. */
  readonly requestSource: number | null;
  /** The client on whose behalf a Proxy pulls. The name is misspelled in RocketMQ's protocol. */
  readonly proxyFrowardClientId: string | null;
}

/** Decodes the header of a pull request. Throws HEADER_FIELD_ILLEGAL. */
export function readPullRequest(request: RemotingCommand): PullRequest {
  const header = decodeHeader(pullMessage.request, request.extFields);
  // These fields are optional, but must be numeric if present.
  const given = (name: 'commitOffset' | 'suspendTimeoutMillis') =>
    request.extFields?.[name] === undefined ? 0 : required(header[name], name);
  return {
    consumerGroup: required(header.consumerGroup, 'consumerGroup'),
    topic: required(header.topic, 'topic'),
    queueId: required(header.queueId, 'queueId'),
    queueOffset: required(header.queueOffset, 'queueOffset'),
    maxMsgNums: required(header.maxMsgNums, 'maxMsgNums'),
    sysFlag: required(header.sysFlag, 'sysFlag'),
    commitOffset: given('commitOffset'),
    suspendTimeoutMillis: given('suspendTimeoutMillis'),
    subVersion: request.extFields?.subVersion === undefined ? null : required(header.subVersion, 'subVersion'),
    subscription: header.subscription,
    expressionType: header.expressionType,
    requestSource: header.requestSource,
    proxyFrowardClientId: header.proxyFrowardClientId,
  };
}
