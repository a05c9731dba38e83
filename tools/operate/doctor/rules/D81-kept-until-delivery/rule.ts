import { lt } from 'semver';
import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import { diagnosticAt, type Rule, type Diagnostic } from '../../rule.ts';
import { markAdviceFromSource } from '../../../../model/known-issues/advice-basis.ts';

const unitSeconds: Readonly<Record<string, number>> = { s: 1, m: 60, h: 3600, d: 86_400 };
/** The timer rewrites a pending message to the commit log at this interval, which keeps it from expiring. */
const rollsAfterHours = 48;

function longestLevel(broker: ConfFile): { readonly level: string; readonly hours: number } {
  const levels = [...broker.text('messageDelayLevel').matchAll(/(\d+)([smhd])(?=\s|$)/g)].map(
    ([level, count, unit]) => ({ level, hours: (Number(count) * unitSeconds[unit!]!) / 3600 }),
  );
  return levels.reduce((longest, level) => (level.hours > longest.hours ? level : longest), { level: '0s', hours: 0 });
}

function findProblems(broker: ConfFile): Diagnostic[] {
  const kept = broker.number('fileReservedTime');
  const reserved = `fileReservedTime = ${kept} hours`;
  const places = broker.given('fileReservedTime') === undefined ? [] : [broker.place('fileReservedTime')];
  const found: Diagnostic[] = [];
  const { level, hours } = longestLevel(broker);
  if (broker.given('messageDelayLevel') !== undefined && hours > kept) {
    const text = `messages can be delayed by up to ${level}, but are deleted after ${reserved}`;
    const remedy = markAdviceFromSource(
      `Set fileReservedTime = ${Math.ceil(hours) + 24} on every replica, if the disk has enough space; otherwise stop using the longer levels.`,
    );
    found.push({ ...diagnosticAt('level', broker, 'messageDelayLevel', text), places, remedy });
  }
  const timer = 'timerMaxDelaySec';
  if (broker.given(timer) === undefined) return found;
  const seconds = broker.number(timer);
  if (lt(broker.version, '5.1.0') && seconds * 1000 >= 2 ** 31)
    found.push(diagnosticAt('overflow', broker, timer, `${timer} = ${seconds} is too large for ${broker.version}`));
  if (kept < rollsAfterHours && seconds > kept * 3600) {
    const text = `messages can be delayed by up to ${seconds} seconds, but are deleted after ${reserved}`;
    found.push({ ...diagnosticAt('timer', broker, timer, text), places });
  }
  return found;
}

const proof = 'no scenario waits for hours';

export const rule: Rule = {
  title: 'Delayed messages are kept until they are delivered',
  cases: {
    level: {
      severity: 'error',
      harm: 'data',
      finds: 'a delay level that is longer than fileReservedTime',
      consequence: 'Files are deleted while they still contain pending messages, which are then never delivered.',
      remedy: 'Keep files longer than the longest delay.',
      reason: 'A delayed message waits in the commit log, whose files are deleted by age.',
      proof,
    },
    timer: {
      severity: 'error',
      harm: 'data',
      finds: 'timerMaxDelaySec longer than a fileReservedTime of less than 48 hours',
      consequence:
        'A message that is delayed for longer than files are kept is deleted with its file, and never delivered.',
      remedy: markAdviceFromSource(
        'Set fileReservedTime = 72, if the disk has enough space. That is enough for any delay.',
      ),
      reason: 'Every two days, the timer rewrites pending messages to the commit log.',
      proof,
    },
    overflow: {
      severity: 'error',
      finds: 'timerMaxDelaySec above 2147483 in 5.0.0',
      consequence:
        'The broker refuses every message with a delivery time: "timer message illegal, the delay time should not be bigger than the max delay".',
      remedy: 'Write at most 2147483, which is 24 days. From 5.1.0 on it can be more.',
      link: 'https://github.com/apache/rocketmq/issues/5376',
      proof,
    },
  },
  check: ({ brokers }) => brokers.flatMap(findProblems),
};
