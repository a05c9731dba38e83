import { gte } from 'semver';
import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import { diagnosticAt, type Rule, type Diagnostic } from '../../rule.ts';
import type { DamagedTable } from '../../../../model/deployment/store/store-tables.ts';

const cases = { nothing: 'unreadable', empty: 'emptied', copy: 'older' } as const;

function findProblems(broker: ConfFile): Diagnostic[] {
  const { store } = broker.facts;
  const damaged = store?.damagedTables.filter((table) => isRead(broker, table)) ?? [];
  return [...Map.groupBy(damaged, ({ takes }) => takes)].map(([takes, tables]) => {
    const whole = takes === 'nothing' ? ' and its .bak' : '';
    const named = tables.map(({ name, why }) => `${store!.path}/config/${name}${whole} (${why})`);
    return diagnosticAt(
      cases[takes],
      broker,
      'storePathRootDir',
      `${new Intl.ListFormat('en').format(named)} cannot be read`,
    );
  });
}

function isRead(broker: ConfFile, { name, since }: DamagedTable): boolean {
  return gte(broker.version, since) && (name !== 'timermetrics' || broker.flag('timerWheelEnable'));
}

const like = {
  link: 'https://github.com/apache/rocketmq/issues/1498',
  proof: 'no scenario damages the tables of a store',
} as const;

export const rule: Rule = {
  title: 'A broker can read the metadata tables in its store',
  cases: {
    unreadable: {
      ...like,
      severity: 'error',
      harm: 'start',
      finds: 'a table in the config folder that is damaged, along with its .bak (--store)',
      consequence: 'The broker exits at start with code 253, and prints nothing.',
      remedy: "Check for a readable copy in a backup or in another replica's store.",
      procedures: { 'restore-file': 'If there is one' },
    },
    emptied: {
      ...like,
      severity: 'error',
      harm: 'data',
      finds: 'a damaged or empty table without a .bak (--store)',
      consequence:
        'The broker starts with an empty table. Topics, groups or offsets are lost, and nothing is printed to the console.',
      remedy: "Check for a readable copy in a backup or in another replica's store before the broker starts.",
      procedures: { 'restore-file': 'If there is one' },
    },
    older: {
      ...like,
      severity: 'warning',
      finds: 'a damaged, empty or missing table with a readable .bak (--store)',
      losesData: true,
      consequence: 'The broker uses the .bak file. Later changes are lost, usually those of the last few seconds.',
      remedy: 'Check whether a newer copy exists. If not, let the broker start: it rewrites the table.',
      procedures: { 'restore-file': 'If there is one' },
    },
  },
  check: ({ brokers }) => brokers.flatMap(findProblems),
};
