import { gte } from 'semver';
import type { BrokerSnapshot } from '../../../../model/cluster/snapshot.ts';
import type { Deployment } from '../../../../model/deployment/deployment.ts';
import type { Rule, Diagnostic } from '../../rule.ts';
import { diagnosticAtServer } from '../../live/at-server.ts';

function check(broker: BrokerSnapshot): Diagnostic[] {
  const { runtime, release, settings } = broker;
  const percent = (key: string) => Math.round(Number(runtime?.[key] ?? 0) * 1000) / 10;
  const used = percent('commitLogDiskRatio');
  // Releases up to 4.9 have the same thresholds, but no keys to change them.
  const isNew = release !== null && gte(release, '5.0.0');
  const mark = (key: string, least: number, most: number) =>
    isNew ? Math.max(least, Math.min(most, Number(settings?.get(key) ?? most))) : most;
  const full = mark('diskSpaceWarningLevelRatio', 35, 90);
  if (used > full)
    return [
      diagnosticAtServer(
        'full',
        broker,
        `the broker's disk is ${used} % full, and it refuses messages above ${full} %`,
      ),
    ];
  // The consume queues may be on a different disk than the commit log.
  const ofQueues = percent('consumeQueueDiskRatio');
  if (ofQueues > full) {
    const text = `the broker's consume queue disk is ${ofQueues} % full, and it refuses messages above ${full} %`;
    return [diagnosticAtServer('full', broker, text)];
  }
  const cleaned = Math.min(full, mark('diskSpaceCleanForciblyRatio', 30, 85));
  if (used > cleaned)
    return [
      diagnosticAtServer(
        'deletes',
        broker,
        `the broker's disk is ${used} % full; above ${cleaned} % it deletes its oldest messages`,
      ),
    ];
  const most = Number(settings?.get('diskMaxUsedSpaceRatio') ?? 75);
  if (used <= most) return [];
  const text = `the broker's disk is ${used} % full, more than diskMaxUsedSpaceRatio = ${most}; above ${full} % it refuses messages`;
  return [diagnosticAtServer('tight', broker, text)];
}

const common = {
  harm: 'now',
  remedy: 'Use a larger disk, or keep messages for a shorter time (fileReservedTime, in hours).',
  reason: 'DefaultMessageStore compares the disk usage with three thresholds.',
  proof: 'the finding is observed directly on a running cluster',
} as const;

export const rule: Rule = {
  title: 'The disks of running brokers have enough free space',
  cases: {
    full: {
      ...common,
      severity: 'error',
      finds: 'a broker whose disk is so full that it refuses messages',
      consequence: 'Sending fails with "service not available now, maybe disk full".',
    },
    deletes: {
      ...common,
      severity: 'error',
      finds: 'a broker whose disk is so full that it deletes messages early',
      consequence: 'Messages are deleted before fileReservedTime expires, including unconsumed ones.',
    },
    tight: {
      ...common,
      severity: 'warning',
      finds: 'a broker whose disk is fuller than diskMaxUsedSpaceRatio',
      consequence:
        'The broker deletes expired files at any time of day. If that does not free enough space, it will soon refuse messages.',
    },
  },
  check: ({ running }: Deployment) => running?.brokers.flatMap(check) ?? [],
};
