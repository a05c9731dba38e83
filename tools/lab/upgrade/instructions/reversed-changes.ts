/** Null means absent. */
export interface ValueChange {
  readonly from: string | null;
  readonly to: string | null;
}

export function reversedChanges<R extends ValueChange>(changes: readonly R[]): R[] {
  return changes.map((change) => ({ ...change, from: change.to, to: change.from }));
}
