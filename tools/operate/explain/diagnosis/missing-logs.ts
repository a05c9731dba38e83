import { listText } from '../../../base/text/list.ts';
import type { LogEvidence } from '../input/evidence.ts';
import type { LogTimeline } from '../timeline/timeline.ts';
import type { Diagnosis } from './advice.ts';

export const logLocationHint =
  'Servers write their logs to ~/logs/rocketmqlogs of the user that runs them, in a container too: `docker logs` and `kubectl logs` ' +
  'show only standard output. Java clients write ~/logs/rocketmqlogs/rocketmq_client.log.';

/** A sentence for each missing log that would improve the diagnosis. */
export function missingLogs(causes: readonly Diagnosis[], { groups }: LogTimeline, evidence: LogEvidence): string[] {
  const isAbsent = (file: string) => !evidence.sourcesByLog.has(file.replace(/\.log$/, ''));
  const forCause = causes[0]?.findings.length === 0 ? causes[0].signature.see.filter(isAbsent) : [];
  const missing = forCause.map((file) => `${file}: it may explain the first cause`);
  for (const { name, terms, withoutStoreLog } of groups) {
    if (withoutStoreLog.length > 0)
      missing.push(`store.log of ${listText(withoutStoreLog)}: without it, data loss in ${name} cannot be ruled out`);
    const unknown = terms.find(({ cause }, i) => i > 0 && cause === 'unknown');
    const file = unknown?.id === null ? 'broker_default.log' : 'controller.log';
    if (unknown !== undefined && isAbsent(file))
      missing.push(`${file}: it records the reasons for the elections in ${name}`);
  }
  if (missing.length === 0 && causes.every(({ certainty }) => certainty === 'harmless') && evidence.formats.size === 0)
    missing.push('broker.log and store.log of the brokers, namesrv.log and controller.log');
  return missing;
}
