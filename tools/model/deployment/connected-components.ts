/** Groups items that share a key from `linkKeysOf`, directly or transitively (union-find). Preserves their order. */
export function connectedComponents<T>(items: readonly T[], linkKeysOf: (item: T) => Iterable<string>): T[][] {
  const joins = items.map((_, i) => i);
  const first = (i: number): number => {
    let at = i;
    while (joins[at] !== at) {
      joins[at] = joins[joins[at]!]!;
      at = joins[at]!;
    }
    return at;
  };
  const bySign = new Map<string, number>();
  for (const [i, item] of items.entries())
    for (const sign of linkKeysOf(item)) {
      const other = bySign.get(sign);
      if (other === undefined) bySign.set(sign, i);
      else joins[Math.max(first(i), first(other))] = Math.min(first(i), first(other));
    }
  return [...Map.groupBy(items.entries(), ([i]) => first(i)).values()].map((same) => same.map(([, item]) => item));
}
