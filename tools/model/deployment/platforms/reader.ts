import type { PropertyLine } from '../../../../reference-impl/config/properties.ts';
import type { FolderOwner, ReaderResult, SourceText } from './workload.ts';

/** A reader's access to the file system. Relative paths start at the user's working folder. */
export interface FileAccess {
  /** The configuration files that the user gave, directly or in a folder. */
  readonly given: readonly string[];
  /** The other files that the user gave. A command may name any of them as its configuration. */
  readonly others?: readonly string[];
  /** A file's text; null if it does not exist. */
  text(path: string): string | null;
  names(folder: string): readonly string[];
  owner(path: string): FolderOwner;
  /** The parsed settings of a configuration file; null if the file does not exist. */
  pairs(path: string): readonly PropertyLine[] | null;
}

/** Extracts configurations and containers from other kinds of files, such as manifests and scripts. */
export interface SourceReader {
  /**
   * Whether this reader handles the file. The check must be cheap, because it is called for every candidate file in a
   * folder.
   */
  accepts(name: string, text: string): boolean;
  /** Reads all accepted files at once, in the given order, because some refer to each other. */
  read(files: readonly SourceText[], around: FileAccess): ReaderResult;
}
