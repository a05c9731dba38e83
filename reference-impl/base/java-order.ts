import { javaHashCode } from './bytes.ts';

/**
 * Sorts strings into the iteration order of a Java HashSet or HashMap. Apache RocketMQ returns and prints some lists in
 * this order, and scripts that read the first line rely on it.
 * @param capacity the initial capacity of the Java map
 */
export function javaHashOrder(texts: Iterable<string>, capacity = 16): string[] {
  const all = [...new Set(texts)];
  if (all.length < 2) return all;
  let buckets = capacity;
  while (all.length > buckets * 0.75) buckets *= 2;
  const bucketOf = (text: string) => {
    const hash = javaHashCode(text);
    return (hash ^ (hash >>> 16)) & (buckets - 1);
  };
  // The sort is stable, so insertion order is kept within a bucket.
  return all.sort((a, b) => bucketOf(a) - bucketOf(b));
}
