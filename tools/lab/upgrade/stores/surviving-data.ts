import type { SeededRecordName } from '../../assertions/metadata/records/seeded-changes.ts';
import { type Effects, replacesLog } from '../effects.ts';
import type { InitialMasters } from '../script/script-step.ts';
import type { SiteMember } from '../site.ts';
import { copiesStoreFile, removesStoreFile } from '../state/store-transitions.ts';

/** The parts of a broker's store that the audit checks, each with a file that stands for it. */
const files = {
  messages: 'commitlog/0',
  topics: 'config/topics.json',
  'consumer groups': 'config/subscriptionGroup.json',
  'consumer offsets': 'config/consumerOffset.json',
  'request modes': 'config/messageRequestMode.json',
} as const;

type StorePart = keyof typeof files;

const parts = Object.keys(files) as StorePart[];
const tables = parts.filter((part) => part !== 'messages');

const tableOfEntry: Readonly<Record<SeededRecordName, StorePart>> = {
  topic: 'topics',
  typedTopic: 'topics',
  deletedTopic: 'topics',
  group: 'consumer groups',
  deleted: 'consumer groups',
  offset: 'consumer offsets',
  requestMode: 'request modes',
};

/**
 * What each broker must still have after the steps and rollbacks that have run: everything that none of them has
 * discarded, and everything that one has copied back.
 */
export class SurvivingData {
  readonly #discarded = new Map<string, ReadonlySet<StorePart>>();
  readonly #withNewLogFiles = new Set<string>();

  apply(effects: Effects, { name, group }: SiteMember, masters: InitialMasters): void {
    if (group === null) return;
    if (replacesLog(effects)) this.#withNewLogFiles.add(name);
    const master = masters.get(group)?.name;
    // A slave's backup can be older than its copy of the master's tables, so only the master's backup must have them.
    const sourceHas = (part: StorePart) =>
      effects.copy?.from === 'kept' ? name === master : master !== undefined && this.has(master, part);
    const survives = (part: StorePart) => {
      if (copiesStoreFile(effects, files[part])) return sourceHas(part);
      if (effects.store === 'seeds' && part === 'messages') return sourceHas(part);
      if (effects.store === 'empties' && removesStoreFile({ effects }, files[part])) return false;
      return this.has(name, part);
    };
    this.#discarded.set(name, new Set(parts.filter((part) => !survives(part))));
  }

  /** Records that a broker was seen to have every table again. */
  regainTables(broker: string): void {
    this.#discarded.set(broker, new Set(this.has(broker, 'messages') ? [] : ['messages']));
  }

  has(broker: string, part: StorePart): boolean {
    return !this.#discarded.get(broker)?.has(part);
  }

  hasEntry(broker: string, entry: SeededRecordName): boolean {
    return this.has(broker, tableOfEntry[entry]);
  }

  discardedTables(broker: string): StorePart[] {
    return tables.filter((table) => !this.has(broker, table));
  }

  hasNewLogFiles(broker: string): boolean {
    return this.#withNewLogFiles.has(broker);
  }
}
