import type { ConfFile } from '../../../model/deployment/conf-file.ts';
import type { Diagnostic } from '../rule.ts';
import { remedyForExistingStore, isStoreShapingKey } from '../analysis/stored-keys.ts';
import type { LineDamage } from './damage.ts';

/**
 * Returns a replacement remedy if correcting a damaged line would change how an existing store is read, and an empty
 * object otherwise.
 */
export function storeSafeRemedy(
  file: ConfFile,
  { key, meant }: Pick<LineDamage, 'key' | 'meant'>,
): Pick<Diagnostic, 'remedy'> {
  // Suggest forward slashes, because Java would read a backslash as an escape.
  const value = key.includes('Path') ? meant.replaceAll('\\', '/') : meant;
  return isStoreShapingKey(key) ? { remedy: remedyForExistingStore(file, key, value) } : {};
}
