const KiB = 1024;
const MiB = 1024 * KiB;

/** Limits on the files that users give. `docs/limits.md` lists them; a test compares both. */
export const inputLimits = {
  /** A `.conf`, `.properties` or `rmq-proxy.json` file; a plan, profile, topology or target file. */
  settingsBytes: MiB,
  /** Settings in one configuration. A broker has fewer than 700 keys. */
  settings: 2000,
  /** A manifest, Compose file, script or other file that describes a deployment. */
  deploymentBytes: 16 * MiB,
  /** The nesting depth of folders, of YAML collections, and of variables such as `${A:-${B}}`. */
  nesting: 64,
  /** Values that aliases and merges add to a YAML file. */
  yamlValues: 200_000,
  /** Text that variables add to one script, or to one value of a Compose file. */
  expandedBytes: 256 * KiB,
  /** Configuration files below one folder. */
  configurations: 5000,
  /** Files and folders of any kind below one folder. */
  folderEntries: 500_000,
} as const;

export function limitText(bytes: number): string {
  return bytes < MiB ? `${bytes / KiB} KiB` : `${bytes / MiB} MiB`;
}
