/** Something that could not be determined about a running cluster. */
export interface UncheckedItem {
  /** The address of a server, or the name of a broker group. */
  readonly subject: string;
  /** What could not be determined, for example `its settings`. */
  readonly what: string;
  readonly reason: string;
}

export function uncheckedTextsForServer(unchecked: readonly UncheckedItem[], address: string): string[] {
  return unchecked.filter(({ subject }) => subject === address).map(({ what, reason }) => `${what}: ${reason}`);
}

/** A key for deduplication. It omits the reason, whose details can differ between polls. */
export function uncheckedKey({ subject, what }: UncheckedItem): string {
  return `${subject} ${what}`;
}
