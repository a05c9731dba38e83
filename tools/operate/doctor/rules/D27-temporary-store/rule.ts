import { temporaryFolderPattern } from '../../analysis/host-folders.ts';
import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import type { Deployment } from '../../../../model/deployment/deployment.ts';
import { isLoopback } from '../../../../model/deployment/host.ts';
import { diagnosticAt, type Rule, type Diagnostic } from '../../rule.ts';

const keys = ['storePathRootDir', 'storePathCommitLog', 'storePathDLedgerCommitLog'];

function findProblems(broker: ConfFile, deployment: Deployment): Diagnostic[] {
  const key = keys.find((name) => temporaryFolderPattern.test(broker.text(name)));
  if (key === undefined) return [];
  // In a container, the path does not show whether the storage is persistent.
  if (broker.facts.workload != null) return [];
  const isTrial = isLoopback(deployment.hostOf(broker) ?? '');
  const [prefix, folder] = temporaryFolderPattern.exec(broker.text(key))!;
  return [diagnosticAt(isTrial ? 'trial' : 'temporary', broker, key, `${key} is under ${folder}`, prefix)];
}

export const rule: Rule = {
  title: "A broker's messages are in a permanent folder",
  cases: {
    temporary: {
      severity: 'error',
      harm: 'service',
      finds: 'a store under /tmp, or another folder that a reboot or a cleanup job empties',
      consequence: "A reboot or the system's cleanup job deletes the messages, topics and consumer offsets.",
      remedy: 'Check whether the store has data. If you only change the path, the broker starts without its messages.',
      procedures: { 'move-store': 'To put the store on a permanent disk' },
      reason: 'Systems empty /tmp at a reboot, or delete files there that have not been used for several days.',
      proof: 'no scenario reboots a machine',
    },
    trial: {
      severity: 'note',
      harm: 'service',
      finds: 'the same, in a cluster on a single machine',
      consequence: 'A reboot empties /tmp, and the messages are lost.',
      remedy: 'Check whether you will need the messages. The sample files use these paths only for trials.',
      reason: 'Systems empty /tmp at a reboot, or delete files there that have not been used for several days.',
      proof: 'no scenario reboots a machine',
    },
  },
  check: (deployment) => deployment.brokers.flatMap((broker) => findProblems(broker, deployment)),
};
