import type { Timer } from '../../base/clock.ts';
import { REVIVE_TOPIC_PREFIX } from '../../message/pending/timer-messages.ts';
import { RequestCode, ResponseCode } from '../../remoting/codes.ts';
import { unsetRemark } from '../answers.ts';
import type { Broker, RequestHandlersByCode } from '../broker.ts';
import { withAppendListener } from '../metrics/counted-store.ts';
import { storeMessage } from '../send/storing.ts';
import type { BrokerService } from '../service.ts';
import { ensureInternalTopic } from '../topics/internal-topic.ts';
import { PopAckHandler } from './ack-path.ts';
import { assignmentHandlers } from './assignment/assignments.ts';
import { ConfirmedReplies } from './confirmed-replies.ts';
import { PopOffsets } from './pop-offsets.ts';
import { HeldPopRequests } from './held-requests.ts';
import { InFlightLimiter } from './in-flight.ts';
import { ChangeInvisibleTimeHandler } from './invisible-time-path.ts';
import { ReadOnlyPopHandler } from './peek-requests.ts';
import type { PopComponents } from './pop-parts.ts';
import { PopMessageHandler } from './pop-path.ts';
import { PopReviveService } from './revival.ts';
import { ReviveLog } from './revive-log.ts';

const sweepMs = 100;
const persistMs = 10_000;

/** POP consumption (release 5): delivered messages stay invisible until they are acknowledged or redelivered. */
export class PopService implements BrokerService {
  readonly handlers: RequestHandlersByCode;
  readonly mainPortHandlers: RequestHandlersByCode;
  readonly #parts: PopComponents;
  readonly #revival: PopReviveService;
  readonly #readOnlyHandler: ReadOnlyPopHandler;
  #timers: Timer[] = [];
  #stopped = false;
  #roleStamp: string;

  /** Builds the POP handlers and the revive service, and loads their files. Throws STORE_CORRUPT. */
  constructor(broker: Broker) {
    const { store, offsets, config, release, clock, log, storeHost, topics, role, timer } = broker;
    const reviveTopic = `${REVIVE_TOPIC_PREFIX}${config.brokerClusterName}`;
    const parts: PopComponents = {
      broker,
      clock,
      handedOut: new PopOffsets({ store, offsets }),
      orders: broker.orders,
      log: new ReviveLog({ release, clock, reviveTopic, storeHost, put: (message) => storeMessage(broker, message) }),
      held: new HeldPopRequests(clock, broker.store, () => broker.config),
      inHand: new InFlightLimiter(clock, () => broker.config),
      confirmed: new ConfirmedReplies(() => Math.min(store.safeOffset, store.confirmOffset), clock),
    };
    this.#parts = parts;
    this.#revival = new PopReviveService({
      reviveQueueNum: config.reviveQueueNum,
      brokerName: config.brokerName,
      get reviveInterval() {
        return broker.config.reviveInterval;
      },
      get enableRetryTopicV2() {
        return broker.config.enableRetryTopicV2;
      },
      release,
      log,
      clock,
      store: withAppendListener(store, ({ topic }, { size }) => broker.stats.delivered(topic, 1, size)),
      offsets,
      reviveTopic,
      storeHost,
      timerReadMs: () => timer.emptiedMs,
      mayDeliver: () => this.#isMaster,
      hasTopic: (topic) => topics.get(topic) !== undefined,
      openRetryTopic: (topic) => ensureInternalTopic(broker, topic),
    });
    const pops = new PopMessageHandler(parts);
    const acks = new PopAckHandler(parts);
    const times = new ChangeInvisibleTimeHandler(parts, acks);
    const looking = new ReadOnlyPopHandler(parts);
    this.#readOnlyHandler = looking;
    this.mainPortHandlers = {
      [RequestCode.POP_MESSAGE]: (request, connection) => pops.receive(request, connection),
      [RequestCode.NOTIFICATION]: (request, connection) => looking.notify(request, connection),
    };
    this.handlers = {
      ...assignmentHandlers(broker),
      [RequestCode.PEEK_MESSAGE]: (request, connection) => looking.peek(request, connection),
      [RequestCode.POLLING_INFO]: (request, connection) => looking.countHeld(request, connection),
      // Nothing to roll back: every checkpoint is already written to the revive topic.
      [RequestCode.POP_ROLLBACK]: () => ({ code: ResponseCode.SUCCESS, remark: unsetRemark }),
      [RequestCode.ACK_MESSAGE]: (request, connection) => acks.acknowledge(request, connection),
      [RequestCode.BATCH_ACK_MESSAGE]: (request, connection) => acks.acknowledgeBatches(request, connection),
      [RequestCode.CHANGE_MESSAGE_INVISIBLETIME]: (request, connection) => times.change(request, connection),
    };
    this.#roleStamp = this.#stampOfRole();
    store.onProgress(() => this.#progress());
    store.onDispatch((event) => {
      // Wake NOTIFICATION requests first, before a POP takes the message.
      looking.held.arrived(event);
      parts.held.arrived(event);
    });
    role.onChange(() => this.#roleChanged());
  }

  start(): void {
    const { clock } = this.#parts;
    this.#timers = [clock.every(sweepMs, () => this.#sweep()), clock.every(persistMs, () => this.#persistOrders())];
    this.#revival.start();
  }

  stop(): void {
    const { held, confirmed, broker } = this.#parts;
    for (const timer of this.#timers) timer.cancel();
    this.#revival.stop();
    broker.store.writeNow();
    this.#progress();
    this.#stopped = true;
    confirmed.close();
    held.close();
    this.#readOnlyHandler.held.close();
  }

  persist(): void {
    this.#parts.orders.persist();
  }

  #persistOrders(): void {
    const { orders, clock, broker } = this.#parts;
    const { topics, groups } = broker;
    orders.forgetUnused(clock.nowMs(), (topic, group, queueId) => {
      return groups.get(group) !== undefined && queueId < (topics.get(topic)?.readQueueNums ?? 0);
    });
    orders.persist();
  }

  get #isMaster(): boolean {
    const { role } = this.#parts.broker;
    return role.name !== 'SLAVE' && !role.fenced;
  }

  /** Commits offsets and sends responses for the records that have been confirmed. */
  #progress(): void {
    if (this.#stopped) return;
    this.#parts.handedOut.settle();
    this.#parts.confirmed.release();
  }

  #sweep(): void {
    this.#progress();
    const { handedOut, held } = this.#parts;
    if (this.#isMaster && !handedOut.isTakenOver && handedOut.takeOver()) held.wakeAll();
  }

  #roleChanged(): void {
    const stamp = this.#stampOfRole();
    if (this.#stopped || stamp === this.#roleStamp) return;
    this.#roleStamp = stamp;
    const { handedOut, confirmed, held } = this.#parts;
    // Discard state derived from the log, which a new master may have truncated and overwritten.
    handedOut.leave();
    this.#revival.leave();
    confirmed.abandon();
    held.wakeAll();
    this.#readOnlyHandler.held.wakeAll();
  }

  #stampOfRole(): string {
    const { name, masterEpoch, fenced } = this.#parts.broker.role;
    return `${name} ${masterEpoch} ${fenced}`;
  }
}
