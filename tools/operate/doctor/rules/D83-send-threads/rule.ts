import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import { diagnosticAt, type Rule, type Diagnostic } from '../../rule.ts';
import { markAdviceFromSource } from '../../../../model/known-issues/advice-basis.ts';

const threads = 'sendMessageThreadPoolNums';
const lock = 'useReentrantLockWhenPutMessage';
/** The highest number of send threads that is not reported. RocketMQ's sample files use this many without problems. */
const maxSpinLockThreads = 16;

function findProblems(broker: ConfFile): Diagnostic[] {
  if (broker.given(threads) === undefined || broker.number(threads) <= maxSpinLockThreads || broker.flag(lock))
    return [];
  const wording = broker.given(lock) === undefined ? `${lock} is false by default` : `${lock} = false`;
  return [diagnosticAt('spinning', broker, threads, `${threads} = ${broker.text(threads)}, and ${wording}`)];
}

export const rule: Rule = {
  title: 'Send threads do not waste CPU time on a spin lock',
  cases: {
    spinning: {
      severity: 'warning',
      finds: 'more than 16 send threads without useReentrantLockWhenPutMessage',
      consequence:
        'Only one thread writes at a time. The others spin and take CPU time from it. Under load, sending fails with "[TIMEOUT_CLEAN_QUEUE]broker busy, start flow control for a while".',
      remedy: markAdviceFromSource(
        'Set useReentrantLockWhenPutMessage = true, and use about as many threads as there are processors.',
      ),
      reason: 'The default lock is a spin lock, which suits few threads.',
      proof: 'the reference server has no send threads',
    },
  },
  check: ({ brokers }) => brokers.flatMap(findProblems),
};
