import type { Settings } from '../../../base/input/settings-file.ts';
import { t } from '../../../base/text/language.ts';
import { isRunning, type SiteMember } from '../site.ts';

type Setup = Pick<SiteMember['prepared'], 'target' | 'config'>;

const setupOf = ({ prepared: { target, config } }: SiteMember): Setup => ({ target, config });

/** The releases and settings of the servers that ran before an upgrade, to which its rollback must return. */
export class InitialState {
  readonly #initial: ReadonlyMap<SiteMember, Setup>;
  /**
   * The release and settings that each process was started with. A restored file has no effect until the next start.
   */
  readonly #loaded: Map<SiteMember, Setup>;

  constructor(members: readonly SiteMember[]) {
    this.#initial = new Map(members.filter(isRunning).map((member) => [member, setupOf(member)]));
    this.#loaded = new Map(this.#initial);
  }

  /**
   * Records that a running process has applied, without a restart, the settings in which its file differs from
   * `before`.
   */
  recordLiveChange(member: SiteMember, before: Settings): void {
    const loaded = this.#loaded.get(member);
    const { config } = member.prepared;
    const changed = Object.fromEntries(changedKeys(before, config).map((key) => [key, config[key]!]));
    if (loaded !== undefined) this.#loaded.set(member, { ...loaded, config: { ...loaded.config, ...changed } });
  }

  recordStart(member: SiteMember): void {
    this.#loaded.set(member, setupOf(member));
  }

  /** Describes each server that differs from its initial state. Values are omitted, because they may be secret. */
  differences(): string[] {
    return [...this.#initial].flatMap(([member, initial]) => {
      const name = member.labels.name ?? member.name;
      if (!isRunning(member)) return t`${name} is not running`;
      const inFiles = setupOf(member);
      const loaded = this.#loaded.get(member)!;
      const other = [inFiles, loaded].find(({ target }) => target.name !== initial.target.name);
      const keys = new Set([
        ...changedKeys(initial.config, inFiles.config),
        // Ignore `brokerPermission` in the loaded settings, because plans also change it in the running broker.
        ...changedKeys(initial.config, loaded.config).filter((key) => key !== 'brokerPermission'),
      ]);
      return [
        other !== undefined && t`${name} is on ${other.target.name} instead of ${initial.target.name}`,
        keys.size > 0 && t`${name} still has changed settings (${[...keys].join(', ')})`,
      ].filter((text) => text !== false);
    });
  }
}

/** Values that count as equal to an absent key. `allow writes` leaves the default permission written in the file. */
export const absentKeyDefaults: Settings = { brokerPermission: 6 };

function changedKeys(before: Settings, after: Settings): string[] {
  const valueIn = (settings: Settings, key: string) => String(settings[key] ?? absentKeyDefaults[key]).trim();
  return Object.keys({ ...before, ...after }).filter((key) => valueIn(before, key) !== valueIn(after, key));
}
