// Generates the table of write outages measured on real processes, for the page of measurements.
import { markdownTable } from '../../base/text/table.ts';
import {
  type ConfigurationName,
  configurations,
  type OutageEventName,
  outageEventNames,
} from '../../model/comparison/configurations.ts';
import { outageDurationRange } from '../../model/comparison/figures.ts';
import { currentEvents } from '../../model/comparison/records.ts';
import { shownConfigurations } from './comparison-tables.ts';
import type { PageLanguage } from './failover-summary.ts';

type Words = Readonly<Record<PageLanguage, string>>;

const eventNames: Readonly<Record<OutageEventName, Words>> = {
  'master-killed': { en: 'The master is killed', zh: 'Master 被强制杀掉' },
  'master-restarted': { en: 'The master restarts', zh: 'Master 正常重启' },
  'master-power-loss': { en: 'The master loses power', zh: 'Master 断电' },
  'master-paused': { en: 'The master is paused', zh: 'Master 挂起' },
  'master-cut-off': { en: 'The master is cut off', zh: 'Master 断网' },
  'slave-restarted': { en: 'The slave restarts', zh: 'Slave 正常重启' },
  'slave-power-loss': { en: 'The slave loses power', zh: 'Slave 断电' },
};

const words = {
  en: {
    heading: 'Seconds without writes (events)',
    fixed: 'fixed roles',
    dledger: 'DLedger mode',
    controller: 'controller mode',
    patched: 'with our patches',
    notRun: 'not run',
  },
  zh: {
    heading: '停写秒数（故障次数）',
    fixed: '主从模式（不自动切换）',
    dledger: 'DLedger 模式',
    controller: 'Controller 模式',
    patched: '打上我们的补丁',
    notRun: '未运行',
  },
};

const realEvents = (name: ConfigurationName) => currentEvents(name, 'namespaces');

/** Returns a table of the seconds without writes, by event and measured configuration. */
export function outagesTable(language: PageLanguage): string {
  const shown = shownConfigurations.filter((name) => realEvents(name).length > 0);
  const cellOf = (name: ConfigurationName, event: OutageEventName) => {
    const outcomes = realEvents(name).filter((outcome) => outcome.event === event);
    return outcomes.length === 0
      ? words[language].notRun
      : `${outageDurationRange(outcomes, 'writes')} (${outcomes.length})`;
  };
  const headings = [words[language].heading, ...shown.map((name) => headingOf(name, language))];
  const rows = outageEventNames.map((event) =>
    [eventNames[event][language]].concat(shown.map((name) => cellOf(name, event))),
  );
  return markdownTable(headings, rows).join('\n');
}

export const outagesHardware = (): string[] => shownConfigurations.flatMap(realEvents).map(({ hardware }) => hardware);

function headingOf(name: ConfigurationName, language: PageLanguage): string {
  const { release, mode, patches } = configurations[name];
  const parts = [release, words[language][mode], ...(patches === undefined ? [] : [words[language].patched])];
  return `${parts.join(language === 'en' ? ', ' : '，')} (\`${name}\`)`;
}
