import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import { inControllerMode } from '../../../../model/deployment/deployment.ts';
import { isFixedSlave } from '../../../../model/deployment/fixed-roles.ts';
import { diagnosticAt, type Rule, type Diagnostic } from '../../rule.ts';
import { markAdviceFromSource } from '../../../../model/known-issues/advice-basis.ts';

const pool = 'transientStorePoolEnable';
const size = 'transientStorePoolSize';
const warm = 'warmMapedFileEnable';
/**
 * The number of transient store pool buffers that are always in use: one for the current commit log file, and one for
 * the next.
 */
const buffersAlwaysInUse = 2;

function findProblems(broker: ConfFile): Diagnostic[] {
  const isUsed = broker.flag(pool) && broker.text('flushDiskType') === 'ASYNC_FLUSH';
  const mayWrite = inControllerMode(broker) || !isFixedSlave(broker);
  if (isUsed && mayWrite && broker.given(size) !== undefined && broker.number(size) <= buffersAlwaysInUse)
    return [diagnosticAt('small-pool', broker, size, `${size} = ${broker.text(size)} with ${pool} = true`)];
  return isFixedSlave(broker) && broker.flag(warm)
    ? [diagnosticAt('slave', broker, warm, `${warm} = true on a slave`)]
    : [];
}

export const rule: Rule = {
  title: 'A broker locks enough memory, and releases it',
  cases: {
    'small-pool': {
      severity: 'error',
      finds: 'transientStorePoolEnable with a transientStorePoolSize of 1 or 2',
      consequence:
        'The current commit log file and the next one use all buffers. The broker then refuses messages: "[REJECTREQUEST]system busy, start flow control for a while".',
      remedy: markAdviceFromSource(
        'Set transientStorePoolSize = 5, the default, if there is 5 GiB of memory for it; otherwise remove transientStorePoolEnable.',
      ),
      link: 'https://github.com/apache/rocketmq/issues/2439',
      proof: 'no scenario fills a log of 1 GiB',
    },
    slave: {
      severity: 'warning',
      finds: 'warmMapedFileEnable on a slave',
      consequence:
        'A slave locks each new commit log file in memory and never releases it, until the system runs out of memory and kills it.',
      remedy: 'Remove the line on slaves. On a master it does no harm.',
      link: 'https://github.com/apache/rocketmq/issues/6209',
      proof: 'no scenario fills a log of 1 GiB',
    },
  },
  check: ({ brokers }) => brokers.flatMap(findProblems),
};
