/** An offset in a commit log: `1,204,360`. */
export function offsetText(offset: number): string {
  return offset.toLocaleString('en');
}

/** A SyncStateSet: `{broker-a-0, broker-a-1}`. */
export function setText(members: readonly string[]): string {
  return `{${members.join(', ')}}`;
}
