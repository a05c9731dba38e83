import type { Clock, Timer } from '../../base/clock.ts';
import type { BrokerConfig } from '../../config/broker.ts';
import type { HeldPulls } from './held-pulls.ts';

const longPollingScanMs = 5000;

/** Starts scanning the suspended pulls every 5 s, or every `shortPollingTimeMills` without long polling. */
export function scanHeldPulls(
  held: HeldPulls,
  clock: Clock,
  config: () => Pick<BrokerConfig, 'longPollingEnable' | 'shortPollingTimeMills'>,
): Timer {
  const next = (): Timer => {
    const { longPollingEnable, shortPollingTimeMills } = config();
    return clock.after(longPollingEnable ? longPollingScanMs : shortPollingTimeMills, () => {
      held.scan(clock.nowMs());
      timer = next();
    });
  };
  let timer = next();
  return { cancel: () => timer.cancel() };
}
