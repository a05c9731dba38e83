import { everyConfiguredPeriod, type Timer } from '../../base/clock.ts';
import { RequestCode } from '../../remoting/codes.ts';
import type { Broker } from '../broker.ts';
import type { SendMessageHandler } from '../send/send-path.ts';
import type { BrokerService } from '../service.ts';
import { handleEndTransaction } from './end-transaction.ts';
import { resumeHalfMessageCheck } from './resume-check.ts';

/** Handles END_TRANSACTION and RESUME_CHECK_HALF_MESSAGE, and runs the transaction checks. */
export function transactionService(broker: Broker, sendPath: SendMessageHandler): BrokerService {
  const { transactions, transactionMetrics: metrics, clock, release, role } = broker;
  let timer: Timer | undefined;
  // Release 4.9 has no transaction metrics file.
  const persist = () => release === 'new' && metrics.persist();
  return {
    handlers: {
      [RequestCode.END_TRANSACTION]: (request, connection) =>
        handleEndTransaction(broker, sendPath, request, connection),
      [RequestCode.RESUME_CHECK_HALF_MESSAGE]: (request) => resumeHalfMessageCheck(broker, request),
    },
    start() {
      transactions.start();
      role.onChange(() => transactions.roleChanged());
      timer = everyConfiguredPeriod(clock, () => broker.config.transactionMetricFlushInterval, persist);
    },
    stop() {
      timer?.cancel();
      transactions.stop();
    },
    persist,
  };
}
