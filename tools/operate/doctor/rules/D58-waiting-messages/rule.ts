import type { BrokerSnapshot } from '../../../../model/cluster/snapshot.ts';
import type { Deployment } from '../../../../model/deployment/deployment.ts';
import type { Rule, Diagnostic } from '../../rule.ts';
import { diagnosticAtServer } from '../../live/at-server.ts';
import { countWithNoun } from '../../../../base/text/units.ts';

/** The smallest backlog to report. A smaller one is normal for any consumer group. */
const unreadMin = 1000;

function delayed(broker: BrokerSnapshot): Diagnostic[] {
  if (broker.brokerId !== 0 || broker.runtime === null) return [];
  const levels = Object.entries(broker.runtime).filter(([key]) => key.startsWith('scheduleMessageOffset_'));
  const byLevel = levels.reduce((sum, [, progress]) => {
    const [delivered = 0, stored = 0] = progress.split(',').map(Number);
    return sum + Math.max(0, stored - delivered);
  }, 0);
  const timers = Number(broker.runtime.timerCongestNum ?? 0);
  const kinds = [
    byLevel > 0 ? countWithNoun(byLevel, 'delayed message') : '',
    timers > 0 ? countWithNoun(timers, 'timer message') : '',
  ].filter((text) => text !== '');
  return kinds.length === 0
    ? []
    : [diagnosticAtServer('later', broker, `${broker.brokerName} has ${kinds.join(' and ')} pending`)];
}

function unread(broker: BrokerSnapshot): Diagnostic[] {
  const behind = broker.unread?.filter(({ messages }) => messages >= unreadMin) ?? [];
  return behind.map(({ group, messages, readUntilMs }) => {
    const until = new Date(readUntilMs).toLocaleString('sv');
    return diagnosticAtServer(
      'unread',
      broker,
      `${group} has ${messages} unconsumed messages on ${broker.brokerName}; it has consumed up to ${until}`,
    );
  });
}

export const rule: Rule = {
  title: 'Pending messages are known before an upgrade',
  cases: {
    later: {
      severity: 'note',
      harm: 'advice',
      finds: 'delayed messages and timer messages that a master has not delivered yet',
      consequence: 'An upgrade preserves them. A rollback to an older release can lose them, or deliver them again.',
      remedy: 'Consider them when you schedule an upgrade.',
      reason: 'The known issues describe what happens to such messages in each release.',
      proof: { scenario: 'mixed-pending-messages' },
    },
    unread: {
      severity: 'note',
      harm: 'advice',
      finds: 'a consumer group with a backlog of 1000 messages or more',
      consequence:
        'After an upgrade, these consumers first have to work through old messages, which can look like a fault.',
      remedy: 'Check whether its consumers are running. If the group is no longer used, you can delete it.',
      reason: "The broker compares the group's offsets with the maximum offsets of its queues.",
      proof: 'the finding is observed directly on a running cluster',
    },
  },
  check: ({ running }: Deployment) =>
    running?.brokers.flatMap((broker) => [...delayed(broker), ...unread(broker)]) ?? [],
};
