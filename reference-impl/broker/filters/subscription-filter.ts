import type { Release } from '../../base/release.ts';
import { compileSqlFilter, type SqlFilter } from '../../filter/sql-filter.ts';
import { recordProperties } from '../../message/record.ts';
import type { MessageFilter } from '../../store/types.ts';
import { isTagType, SQL92_EXPRESSION_TYPE, type SubscriptionData } from '../clients/subscription.ts';

/**
 * Builds a subscription's filter, or returns null if it matches every message. Tags are compared only by hash; the
 * consumer compares the text. As in Apache RocketMQ, types other than TAG and SQL92 match everything.
 * Throws `FilterError`, with Apache RocketMQ's remark, if an SQL92 expression does not compile.
 * @param release selects the SQL92 dialect
 * @param failed called if evaluation throws, as on a type mismatch. Such a message does not match.
 */
export function subscriptionFilter(
  { expressionType, subString, codeSet }: Pick<SubscriptionData, 'expressionType' | 'subString' | 'codeSet'>,
  release: Release = 'new',
  failed: (reason: unknown) => void = () => {},
): MessageFilter | null {
  if (expressionType === SQL92_EXPRESSION_TYPE) return sqlMessageFilter(compiledFilter(subString, release), failed);
  if (!isTagType(expressionType) || subString === '*') return null;
  const codes = new Set(codeSet);
  return { matchesTagsCode: (tagsCode) => codes.has(tagsCode), matchesRecord: null };
}

function sqlMessageFilter(filter: SqlFilter, failed: (reason: unknown) => void): MessageFilter {
  const matchesRecord = (record: Buffer) => {
    try {
      return filter.evaluate(recordProperties(record)) === true;
    } catch (thrown) {
      failed(thrown);
      return false;
    }
  };
  return { matchesTagsCode: () => true, matchesRecord };
}

/**
 * A cache of compiled expressions, because every pull sends its expression again. Long expressions are not cached, to
 * limit memory use.
 */
const compiled: Record<Release, Map<string, SqlFilter>> = { old: new Map(), new: new Map() };
const compiledMax = 100;
const keptLengthMax = 10_000;

function compiledFilter(expression: string, release: Release): SqlFilter {
  const known = compiled[release].get(expression);
  if (known !== undefined) return known;
  const filter = compileSqlFilter(expression, release);
  if (expression.length > keptLengthMax) return filter;
  if (compiled[release].size === compiledMax) compiled[release].clear();
  compiled[release].set(expression, filter);
  return filter;
}
