import { existsSync, readFileSync, statSync } from 'node:fs';
import { systemDisk } from '../../base/disk.ts';
import { replaceFileDurably } from '../../base/durable-file.ts';
import { errorText, SwitchlabError } from '../../base/errors.ts';
import type { Log } from '../../base/log.ts';
import type { Release } from '../../base/release.ts';
import { AccountTable } from './account-table.ts';
import { type AccountsFile, readAccountsFile } from './accounts-file.ts';
import { applyYamlEdit, type YamlEdit } from './edit.ts';
import { listAclFiles, plainAclFilePath } from './files.ts';

interface KnownFile {
  readonly modifiedMs: number;
  readonly content: AccountsFile;
}

const noAccounts: AccountsFile = { globalWhiteRemoteAddresses: [], accounts: [], dataVersion: null };

/** A broker's ACL 1.0 accounts, loaded from the files in its home folder. */
export class Accounts {
  /** The file to which new accounts are written. */
  readonly plainFile: string;
  table: AccountTable = new AccountTable(new Map());
  /** Access keys removed from a file since the last full load. Apache RocketMQ refuses them with a different remark. */
  readonly takenOut = new Set<string>();
  readonly #home: string;
  readonly #release: Release;
  readonly #log: Log;
  #files: ReadonlyMap<string, KnownFile> = new Map();

  /**
   * Reads all ACL files, creating `conf/plain_acl.yml` if it is missing. Throws CONFIG_FILE_MISSING if there is no
   * `conf` folder, and CONFIG_FILE_UNREADABLE with the location of an error.
   */
  constructor(home: string, release: Release, log: Log) {
    this.#home = home;
    this.#release = release;
    this.#log = log;
    this.plainFile = plainAclFilePath(home);
    if (!listAclFiles(home).includes(this.plainFile)) this.#makePlainFile();
    const files = listAclFiles(home).map((file) => [file, this.#read(file)] as const);
    this.#applyFiles(new Map(files));
  }

  /** File contents by path, in order of precedence. */
  get contents(): ReadonlyMap<string, AccountsFile> {
    return new Map([...this.#files].map(([file, { content }]) => [file, content]));
  }

  /** Reloads changed files. An invalid file keeps its previous accounts until it changes again. */
  refresh(): void {
    const paths = listAclFiles(this.#home);
    const isSameList = paths.length === this.#files.size && paths.every((file) => this.#files.has(file));
    const files = new Map<string, KnownFile>();
    for (const file of paths) {
      const known = this.#files.get(file);
      files.set(file, known?.modifiedMs === modifiedMs(file) ? known : this.#readAgain(file, known));
    }
    if (isSameList && paths.every((file) => files.get(file) === this.#files.get(file))) return;
    const before = [...this.table.accessKeys];
    this.#applyFiles(files);
    if (!isSameList) this.takenOut.clear();
    else for (const key of before) if (this.table.find(key) === null) this.takenOut.add(key);
  }

  /** Edits one file and applies the change immediately. Throws CONFIG_FILE_UNREADABLE and I/O errors. */
  change(file: string, edit: (content: AccountsFile) => YamlEdit, nowMs: number): void {
    if (file === this.plainFile && !existsSync(file)) this.#makePlainFile();
    const before = readFileSync(file, 'utf8');
    const content = readAccountsFile(file, before, this.#release);
    const text = applyYamlEdit(before, edit(content), (content.dataVersion?.counter ?? 0) + 1, nowMs);
    readAccountsFile(file, text, this.#release);
    replaceFileDurably(systemDisk, file, text, { isSecret: true });
    this.#applyFiles(new Map([...this.#files, [file, this.#read(file)]]));
  }

  #applyFiles(files: ReadonlyMap<string, KnownFile>): void {
    this.#files = files;
    this.table = new AccountTable(this.contents);
    for (const accessKey of this.table.repeated)
      this.#log.warn({ accessKey }, 'Several files have this account, the first one counts.');
  }

  #read(file: string): KnownFile {
    const time = modifiedMs(file);
    try {
      return { modifiedMs: time, content: readAccountsFile(file, readFileSync(file, 'utf8'), this.#release) };
    } catch (thrown) {
      if (thrown instanceof SwitchlabError) throw thrown;
      throw new SwitchlabError('CONFIG_FILE_UNREADABLE', `${file}: ${errorText(thrown)}.`, { cause: thrown });
    }
  }

  #readAgain(file: string, known: KnownFile | undefined): KnownFile {
    try {
      const next = this.#read(file);
      this.#log.info({ file }, 'accounts read');
      return next;
    } catch (thrown) {
      this.#log.error({ file, error: errorText(thrown) }, 'The accounts of this file stay as they were.');
      return { content: known?.content ?? noAccounts, modifiedMs: modifiedMs(file) };
    }
  }

  #makePlainFile(): void {
    try {
      replaceFileDurably(systemDisk, this.plainFile, '', { isSecret: true });
    } catch (thrown) {
      const text = `aclEnable = true needs ${this.plainFile}, which cannot be made: ${errorText(thrown)}`;
      throw new SwitchlabError('CONFIG_FILE_MISSING', text, { cause: thrown });
    }
    this.#log.warn({ file: this.plainFile }, 'This file was missing. Requests are refused until it has accounts.');
  }
}

/**
 * Returns a file's modification time. The result for a missing file is NaN, so that the file always compares as
 * changed.
 */
function modifiedMs(file: string): number {
  return statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? Number.NaN;
}
