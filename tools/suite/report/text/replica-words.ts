/** Formats a commit log offset, such as `1,204,360`. */
export function offsetText(offset: number): string {
  return offset.toLocaleString('en');
}

/** Formats a SyncStateSet, such as `{broker-a-0, broker-a-1}`. */
export function syncStateSetText(members: readonly string[]): string {
  return `{${members.join(', ')}}`;
}
