import type { ConfFile } from '../../../model/deployment/conf-file.ts';
import type { Diagnostic } from '../rule.ts';
import { remedyForExistingStore, shapesStore } from '../analysis/stored-keys.ts';
import type { LineDamage } from './damage.ts';

/** Overrides the remedy if correcting a damaged line would change how an existing store is read. */
export function storeSafeRemedy(
  file: ConfFile,
  { key, meant }: Pick<LineDamage, 'key' | 'meant'>,
): Pick<Diagnostic, 'remedy'> {
  // Suggest forward slashes, because Java would read a backslash as an escape.
  const value = key.includes('Path') ? meant.replaceAll('\\', '/') : meant;
  return shapesStore(key) ? { remedy: remedyForExistingStore(file, key, value) } : {};
}
