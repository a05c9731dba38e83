import { type Disk, type DiskFile, systemDisk } from './disk.ts';
import { replaceFileDurably } from './durable-file.ts';
import { errorText, SwitchlabError } from './errors.ts';
import type { Log } from './log.ts';
import { parseFastjson } from './fastjson.ts';

/**
 * A JSON file under `<root>/config`. Saving keeps the previous version as `<file>.bak`, which is loaded if the file is
 * missing, empty or unreadable. Only a durable version becomes the backup, so one survives a power failure.
 */
export class ConfigFile {
  readonly path: string;
  readonly #log: Log;
  readonly #disk: Disk;
  #written = '';
  #text = '';
  #isWhole = true;
  /** Incremented on each write, to track which version is durable. */
  #version = 0;
  #durableVersion = -1;
  #syncing = false;

  constructor(path: string, log: Log, disk = systemDisk) {
    this.path = path;
    this.#log = log;
    this.#disk = disk;
  }

  /**
   * Whether the main file is intact. False from the time `load` falls back to the `.bak` file until the next successful
   * `save`.
   */
  get isWhole(): boolean {
    return this.#isWhole;
  }

  /** What was last loaded or saved, which is empty if there is no file. */
  get text(): string {
    return this.#text;
  }

  /** Whether `text` comes from the `.bak` file. */
  get isBackup(): boolean {
    return !this.#isWhole && this.#text !== '';
  }

  /** Returns the parsed content, or null if both files are missing or empty. Throws STORE_CORRUPT if neither parses. */
  load(): Record<string, unknown> | null {
    const failures: unknown[] = [];
    for (const path of [this.path, `${this.path}.bak`]) {
      try {
        const text = this.#disk.exists(path) ? this.#disk.readText(path) : '';
        const content = parse(text);
        if (content !== null) this.#text = text;
        this.#isWhole = path === this.path;
        if (content !== null && this.#isWhole) this.#sync();
        if (content !== null) return content;
      } catch (thrown) {
        failures.push(thrown);
        this.#log.warn({ path, reason: errorText(thrown) }, 'configuration file is unreadable');
      }
    }
    if (failures.length === 0) return null;
    const text = `${this.path} and its .bak: ${failures.map(errorText).join('; ')}.`;
    throw new SwitchlabError('STORE_CORRUPT', text, { cause: failures[0] });
  }

  /**
   * Writes `text` unless it is unchanged. A failure is only logged: the in-memory table is authoritative, and the next
   * change retries.
   * @returns whether the file now contains `text`
   */
  save(text: string): boolean {
    // The first version has no backup, so write it durably.
    return text === this.#written || this.#write(text, this.#isFirst());
  }

  /** Like `save`, but returns only when the file is durable. */
  saveDurably(text: string): boolean {
    return (text === this.#written && this.#durableVersion === this.#version) || this.#write(text, true);
  }

  #write(text: string, isDurable: boolean): boolean {
    try {
      // A corrupt or not yet durable file must not replace a good backup.
      const backsUp = this.#isWhole && this.#durableVersion === this.#version;
      if (isDurable) replaceFileDurably(this.#disk, this.path, text, { backsUp });
      else this.#replace(text, backsUp);
      this.#written = text;
      this.#text = text;
      this.#isWhole = true;
      this.#version++;
      if (isDurable) this.#durableVersion = this.#version;
      else this.#sync();
      return true;
    } catch (thrown) {
      this.#log.error({ path: this.path, reason: errorText(thrown) }, 'configuration file was not written');
      return false;
    }
  }

  #isFirst(): boolean {
    return !this.#disk.exists(this.path) && !this.#disk.exists(`${this.path}.bak`);
  }

  /**
   * Writes a temporary file and renames it, like Apache RocketMQ, so that a process crash leaves either the old or the
   * new file intact.
   */
  #replace(text: string, backsUp: boolean): void {
    this.#disk.writeText(`${this.path}.tmp`, text);
    if (backsUp && this.#disk.exists(this.path)) this.#disk.link(this.path, `${this.path}.bak`);
    this.#disk.rename(`${this.path}.tmp`, this.path);
  }

  /**
   * Syncs the file to disk in the background. Only one sync runs at a time, so that a frequently changing file does not
   * starve the commit log of disk time.
   */
  #sync(): void {
    if (this.#syncing) return;
    this.#syncing = true;
    const version = this.#version;
    let file: DiskFile;
    try {
      file = this.#disk.open(this.path, 'r');
    } catch {
      this.#syncing = false;
      return; // The file was removed, so there is nothing to sync.
    }
    file.datasync((error) => {
      file.close();
      this.#syncing = false;
      if (error === null) this.#durableVersion = version;
      if (error === null && version !== this.#version) this.#sync();
    });
  }
}

function parse(text: string): Record<string, unknown> | null {
  if (text.trim() === '') return null;
  const content = parseFastjson(text);
  if (typeof content !== 'object' || content === null || Array.isArray(content)) throw new Error('not a JSON object');
  return content as Record<string, unknown>;
}
