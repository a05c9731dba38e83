const KiB = 1024;
const MiB = 1024 * KiB;

/** Limits on the input files that users supply. A test checks that `docs/reference/doctor.md` lists them. */
export const inputLimits = {
  /**
   * The maximum size of a `.conf`, `.properties` or `rmq-proxy.json` file, and of a feature, plan, profile, topology or
   * target file.
   */
  settingsBytes: MiB,
  /** The maximum number of settings in one configuration. A broker has fewer than 700 keys. */
  settings: 2000,
  /** The maximum size of a manifest, Compose file, script or other file that describes a deployment. */
  deploymentBytes: 16 * MiB,
  /** The maximum nesting depth of folders, of YAML collections, and of variables such as `${A:-${B}}`. */
  nesting: 64,
  /** The maximum number of values that aliases and merges may add to a YAML file. */
  yamlValues: 200_000,
  /** The maximum amount of text that variable expansion may add to one script, or to one value of a Compose file. */
  expandedBytes: 256 * KiB,
  /** The maximum number of configuration files below one folder. */
  configurations: 5000,
  /** The maximum number of files and folders of any kind below one folder. */
  folderEntries: 500_000,
} as const;

export function formatByteLimit(bytes: number): string {
  return bytes < MiB ? `${bytes / KiB} KiB` : `${bytes / MiB} MiB`;
}
