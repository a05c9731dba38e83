import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import { diagnosticAt, type Rule, type Diagnostic } from '../../rule.ts';
import { fromSource } from '../../../../model/known-issues/advice-basis.ts';

const threads = 'sendMessageThreadPoolNums';
const lock = 'useReentrantLockWhenPutMessage';
/** RocketMQ's sample files use this many threads without problems. */
const usual = 16;

function findProblems(broker: ConfFile): Diagnostic[] {
  if (broker.given(threads) === undefined || broker.number(threads) <= usual || broker.flag(lock)) return [];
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
      remedy: fromSource(
        'Set useReentrantLockWhenPutMessage = true, and use about as many threads as there are processors.',
      ),
      reason: 'The default lock is a spin lock, which suits few threads.',
      proof: "Switchlab's own server has no send threads",
    },
  },
  check: ({ brokers }) => brokers.flatMap(findProblems),
};
