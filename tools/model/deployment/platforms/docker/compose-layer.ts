import type { YamlTree } from '../yaml-tree.ts';

/** The YAML of one Compose file, or of a service or config within it. */
export interface ComposeLayer {
  readonly tree: YamlTree;
  /** The file's path as the user gave it. */
  readonly path: string;
  readonly folder: string;
  /** True if the user named the file itself, not just its folder. */
  readonly isNamed?: boolean;
}
