import type { MetricFamily } from '../../metrics/families.ts';
import { counterSeries, counterTable } from '../../metrics/series-table.ts';
import { languageName } from '../../remoting/language.ts';
import type { ClientChannel } from '../clients/channel.ts';
import type { Clients } from '../clients/clients.ts';
import { versionText } from '../../remoting/version-text.ts';
import type { SystemNameClassifier } from './system-names.ts';

const consumeModes: Readonly<Record<string, string>> = {
  CONSUME_ACTIVELY: 'pull',
  CONSUME_PASSIVELY: 'push',
  CONSUME_POP: 'pop',
};

export function clientConnectionMetrics(
  { producers, consumers }: Clients,
  system: SystemNameClassifier,
): MetricFamily[] {
  const kind = ['language', 'version', 'protocol_type'];
  const ofProducers = counterTable(kind);
  for (const [, channels] of producers.all())
    for (const channel of channels) ofProducers.at(...kindOf(channel)).value++;
  const ofConsumers = counterTable([...kind, 'consumer_group', 'consume_mode', 'is_system']);
  for (const { groupName, consumeType, channels } of consumers.all()) {
    const group = [groupName, consumeModes[consumeType] ?? consumeType.toLowerCase(), String(system.group(groupName))];
    for (const channel of channels.values()) ofConsumers.at(...kindOf(channel), ...group).value++;
  }
  const gauge = { type: 'gauge', help: 'default view for gauge.' } as const;
  return [
    { name: 'rocketmq_producer_connections', ...gauge, series: counterSeries(ofProducers) },
    { name: 'rocketmq_consumer_connections', ...gauge, series: counterSeries(ofConsumers) },
  ];
}

function kindOf({ language, version }: ClientChannel): string[] {
  return [(languageName(language) ?? 'other').toLowerCase(), versionText(version).toLowerCase(), 'remoting'];
}
