import { isSettingTrue } from '../../../base/input/settings-file.ts';
import { delayByTimer } from '../sender.ts';
import type { WorkloadMessage } from './send-kind.ts';

const shortTimerMs = { least: 500, more: 3_000 };
/**
 * Long timer messages become due together at multiples of this interval, so that the commit log can be idle in between.
 * They stay pending across a fault or two.
 */
export const longTimerIntervalMs = 20_000;

export const timer: WorkloadMessage = {
  judgedAs: 'timer',
  direct: { hasTimer: true },
  topic: 'WorkloadTimer',
  queues: 1,
  type: 'DELAY',
  perSecond: 3,
  needsRelease5: true,
  dependsOnClock: true,
  draw(random, nowMs, isBrief) {
    const isLong = !isBrief && random.int(3) === 0;
    const dueMs = isLong
      ? (Math.ceil(nowMs / longTimerIntervalMs) + 1) * longTimerIntervalMs
      : nowMs + shortTimerMs.least + random.int(shortTimerMs.more);
    return { count: 1, hold: delayByTimer(dueMs) };
  },
  unusableWith: ({ timerWheelEnable = true }) =>
    isSettingTrue(timerWheelEnable) ? undefined : 'timerWheelEnable=false',
};
