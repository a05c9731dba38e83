import type { Release } from '../base/release.ts';
import { parseFilter } from './parser.ts';

export { FilterError } from './filter-error.ts';

export interface SqlFilter {
  /**
   * Evaluates the filter against encoded message properties (`name 0x01 value 0x02 …`). Null means unknown; a broker
   * delivers only on true. Throws `FilterError` if a property that is compared with a number is not numeric.
   */
  evaluate(properties: string): boolean | null;
}

/**
 * Compiles a filter like the `SqlFilter` class of the given release. Throws `FilterError`, whose message is the
 * broker's remark.
 */
export function compileSqlFilter(expression: string, release: Release): SqlFilter {
  const { evaluate } = parseFilter(expression, release);
  return { evaluate: (properties) => evaluate(properties) as boolean | null };
}
