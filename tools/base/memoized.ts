/**
 * Returns a version of `compute` that caches its result for each argument object, by identity. Neither the argument nor
 * the result may be modified afterwards.
 */
export function memoizeByIdentity<K extends object, V>(compute: (key: K) => V): (key: K) => V {
  const results = new WeakMap<K, V>();
  return (key) => {
    if (!results.has(key)) results.set(key, compute(key));
    return results.get(key)!;
  };
}
