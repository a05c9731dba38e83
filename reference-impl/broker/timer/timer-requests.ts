import { RequestCode, ResponseCode } from '../../remoting/codes.ts';
import type { Broker } from '../broker.ts';
import type { SendAcknowledger } from '../send/acknowledgements.ts';
import type { BrokerService } from '../service.ts';
import { TimerHandover } from './handover.ts';
import { TimerCheckpointSync } from './timer-sync.ts';
import { handleRecallMessage } from './recall.ts';
import { encodeTimerCheckpoint } from './files/timer-checkpoint.ts';

/** Handles the timer checkpoint, timer metrics and recall requests (60, 61, 370). `broker.timer` does the delivery. */
export function timerRequestService(broker: Broker, acknowledgements: SendAcknowledger): BrokerService {
  const { timer } = broker;
  const copy = new TimerCheckpointSync(broker);
  const handover = new TimerHandover(broker.clock);
  const off = (remark: string) => ({ code: ResponseCode.SYSTEM_ERROR, remark });
  const success = (body: Buffer) => ({ code: ResponseCode.SUCCESS, body });
  return {
    handlers: {
      [RequestCode.GET_TIMER_CHECK_POINT]({ extFields }, { remoteAddress }) {
        if (!timer.isOn) return off('The checkpoint is null');
        const body = encodeTimerCheckpoint(timer.check());
        if (extFields?.checksLog === undefined) handover.asked(remoteAddress, timer.isAtRest);
        return success(body);
      },
      [RequestCode.GET_TIMER_METRICS]: () =>
        timer.isOn ? success(Buffer.from(timer.metricsText())) : off('The timer message store is null'),
      [RequestCode.RECALL_MESSAGE]: (request, connection) =>
        handleRecallMessage(broker, acknowledgements, request, connection),
    },
    start: () => copy.start(),
    async handOver() {
      timer.stop();
      await handover.finish();
    },
    stop: () => copy.stop(),
    persist() {},
  };
}
