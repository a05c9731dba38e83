import type { Clock } from '../../base/clock.ts';
import type { Broker } from '../broker.ts';
import type { ConfirmedReplies } from './confirmed-replies.ts';
import type { PopOffsets } from './pop-offsets.ts';
import type { HeldPopRequests } from './held-requests.ts';
import type { InFlightLimiter } from './in-flight.ts';
import type { OrderlyPopTable } from './order-table.ts';
import type { ReviveLog } from './revive-log.ts';

export interface PopComponents {
  readonly broker: Broker;
  readonly clock: Clock;
  readonly handedOut: PopOffsets;
  readonly orders: OrderlyPopTable;
  readonly log: ReviveLog;
  readonly held: HeldPopRequests;
  readonly inHand: InFlightLimiter;
  readonly confirmed: ConfirmedReplies;
}
