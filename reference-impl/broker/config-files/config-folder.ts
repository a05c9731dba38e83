import { join } from 'node:path';
import { type Clock, systemClock } from '../../base/clock.ts';
import { type Disk, systemDisk } from '../../base/disk.ts';
import type { Log } from '../../base/log.ts';
import { ConfigFile } from '../../base/config-file.ts';
import { TableJournal } from '../tables/journal.ts';
import { TableSet } from '../tables/table-set.ts';
import { TableVersion } from './data-version.ts';

/** The `<root>/config` folder, in which a broker saves its tables. */
export class ConfigFolder {
  readonly log: Log;
  readonly disk: Disk;
  readonly clock: Clock;
  readonly tables: TableSet;
  readonly #root: string;

  /** @param root the store's root directory, which contains the `config` folder */
  constructor(root: string, log: Log, disk = systemDisk, clock = systemClock) {
    this.#root = root;
    this.log = log;
    this.disk = disk;
    this.clock = clock;
    this.tables = new TableSet(new TableJournal(this.path('tables.journal'), disk, log), clock);
  }

  path(name: string): string {
    return join(this.#root, 'config', name);
  }

  file(name: string): ConfigFile {
    return new ConfigFile(this.path(name), this.log, this.disk);
  }

  newVersion(): TableVersion {
    return new TableVersion(this.clock);
  }
}
