import { broker, type RuleTestCase, store, withBroker } from '../../testing/cluster.fixture.ts';
import type { DamagedTable } from '../../../../model/deployment/store/store-tables.ts';

const over = (takes: DamagedTable['takes'], name = 'topics.json', keys = {}) => {
  const damagedTables = [{ name, since: name === 'topics.json' ? '4.0.0' : '5.0.0', takes, why: 'it is empty' }];
  return withBroker(broker(0, keys, { store: store({ damagedTables }) }));
};
const withoutTimer = { timerWheelEnable: false };

export const cases: readonly RuleTestCase[] = [
  { finds: ['D95/unreadable'], bad: over('nothing'), nearMiss: over('nothing', 'timermetrics', withoutTimer) },
  { finds: ['D95/emptied'], bad: over('empty'), nearMiss: over('empty', 'timermetrics', withoutTimer) },
  { finds: ['D95/older'], bad: over('copy'), nearMiss: over('copy', 'timermetrics', withoutTimer) },
];
