import { coldDataHandlers } from './operations/cold-data.ts';
import { configHandlers } from './operations/config-handlers.ts';
import { connectionHandlers } from './operations/connection-handlers.ts';
import { messageHandlers } from './operations/message-handlers.ts';
import { resetOffsetHandlers } from './operations/reset-offset.ts';
import { rocksdbHandlers } from './operations/rocksdb-handlers.ts';
import { runtimeInfoHandlers } from './operations/runtime-info.ts';
import { statisticsHandlers } from './operations/statistics-handlers.ts';
import type { Broker, RequestHandlersByCode } from './broker.ts';
import { clientHandlers } from './clients/handlers.ts';
import { groupHandlers } from './groups/handlers.ts';
import { offsetHandlers } from './offsets/handlers.ts';
import { offsetToolHandlers } from './offsets/tool-handlers.ts';
import type { PullMessageHandler } from './pull/pull-path.ts';
import { roleHandlers } from './role/handlers.ts';
import { sendBackHandlers } from './send/send-back.ts';
import type { SendMessageHandler } from './send/send-path.ts';
import { staticTopicHandlers } from './static-topics/handlers.ts';
import type { BrokerService } from './service.ts';
import { topicHandlers } from './topics/handlers.ts';

/**
 * Returns the handlers that both ports share. The fast (VIP channel) port serves only these; it does not serve requests
 * that can be suspended, such as pulls.
 */
export function fastPortHandlers(
  broker: Broker,
  sendPath: SendMessageHandler,
  services: readonly BrokerService[],
): RequestHandlersByCode {
  const { release, role, store } = broker;
  return {
    ...sendPath.handlers(),
    ...sendBackHandlers(broker, sendPath.acknowledgements),
    ...offsetHandlers(broker),
    ...offsetToolHandlers(broker),
    ...clientHandlers(broker),
    ...topicHandlers(broker),
    ...groupHandlers(broker),
    ...configHandlers(broker),
    ...runtimeInfoHandlers(broker, sendPath.acknowledgements),
    ...statisticsHandlers(broker),
    ...connectionHandlers(broker),
    ...messageHandlers(broker),
    ...coldDataHandlers(broker),
    ...rocksdbHandlers(broker),
    ...resetOffsetHandlers(broker),
    ...(release === 'new' ? roleHandlers({ config: () => broker.config, role, store, address: broker.address }) : {}),
    ...(release === 'new' ? staticTopicHandlers(broker) : {}),
    ...Object.assign({}, ...services.map(({ handlers }) => handlers)),
  };
}

/** The additional handlers of the main port. */
export function mainPortHandlers(
  pullPath: PullMessageHandler,
  services: readonly BrokerService[],
): RequestHandlersByCode {
  return Object.assign({}, pullPath.handlers(), ...services.map((service) => service.mainPortHandlers));
}
