import type { Broker } from './broker.ts';
import { slowGroupService } from './clients/slow-groups.ts';
import { retentionBrokerService } from './operations/retention.ts';
import { PopService } from './pop/pop-service.ts';
import type { PullMessageHandler } from './pull/pull-path.ts';
import { ReplyService } from './replies/reply-service.ts';
import type { SendMessageHandler } from './send/send-path.ts';
import type { BrokerService } from './service.ts';
import { timerRequestService } from './timer/timer-requests.ts';
import { transactionService } from './transactions/transaction-service.ts';

export interface ServiceDependencies {
  readonly broker: Broker;
  readonly sendPath: SendMessageHandler;
  readonly pullPath: PullMessageHandler;
}

/** Creates the broker's services, in the order in which they are started. */
export function brokerServices({ broker, sendPath, pullPath }: ServiceDependencies): readonly BrokerService[] {
  const shared = [
    transactionService(broker, sendPath),
    new ReplyService(broker),
    retentionBrokerService(broker),
    slowGroupService(broker),
    ...broker.access,
  ];
  return broker.release === 'new'
    ? [...shared, timerRequestService(broker, sendPath.acknowledgements), new PopService(broker), pullPath.broadcasts]
    : shared;
}
