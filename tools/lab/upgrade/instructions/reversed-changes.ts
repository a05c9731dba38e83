/** A change of a setting's value. Null means that the key is absent. */
export interface ValueChange {
  readonly from: string | null;
  readonly to: string | null;
}

export function reversedChanges<R extends ValueChange>(changes: readonly R[]): R[] {
  return changes.map((change) => ({ ...change, from: change.to, to: change.from }));
}
