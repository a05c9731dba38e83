import { ResponseCode } from '../../remoting/codes.ts';
import type { ExtFields, ResponseInit } from '../../remoting/types.ts';
import type { ControllerEvent } from '../state/events.ts';
import type { LiveBroker } from '../state/liveness.ts';
import type { ReplicasInfo } from '../state/replicas.ts';

/** The inputs to a leader's decision: the replicated state and the brokers that are currently alive. */
export interface DecisionContext {
  readonly replicas: ReplicasInfo;
  readonly living: (clusterName: string, brokerName: string, brokerId: number) => LiveBroker | undefined;
  readonly enableElectUncleanMaster: boolean;
}

/** A response, and the events that must be committed before it is sent. */
export interface ControllerDecision {
  readonly response: ResponseInit;
  readonly events: readonly ControllerEvent[];
}

export function successDecision(extFields: ExtFields | null, body: Uint8Array | null = null): ControllerDecision {
  return { response: { code: ResponseCode.SUCCESS, extFields, body }, events: [] };
}

export function errorDecision(code: number, remark: string, extFields: ExtFields | null = null): ControllerDecision {
  return { response: { code, remark, extFields }, events: [] };
}

export function withEvent(decision: ControllerDecision, event: ControllerEvent): ControllerDecision {
  return { ...decision, events: [...decision.events, event] };
}
