export interface ReportedEvent {
  readonly event: 'sent' | 'acknowledged' | 'failed' | 'processed';
  readonly id: string;
}

/** The topic and the group that the lab offers to a program that has none of its own. */
export const offered = { topic: 'StockTopic', group: 'CG_STOCK' } as const;

/** The ids that a program has reported, each with the times at which the lab read its lines. */
export class ProgramHistory {
  /** The program itself has announced the protocol, and so reports every message that it processes. */
  isAnnounced = false;
  readonly sent = new Set<string>();
  readonly failed = new Set<string>();
  /** Only the first acknowledgement counts. */
  readonly acknowledged = new Map<string, number>();
  readonly processed = new Map<string, number[]>();

  /** Throws if an id is acknowledged that was not sent. */
  add({ event, id }: ReportedEvent, atMs: number): void {
    if (event === 'sent' || event === 'failed') this[event].add(id);
    if (event === 'processed') (this.processed.get(id) ?? this.processed.set(id, []).get(id)!).push(atMs);
    if (event !== 'acknowledged' || this.acknowledged.has(id)) return;
    if (!this.sent.has(id))
      throw new Error('it printed "acknowledged" for an id without an earlier "sent". Print both.');
    this.acknowledged.set(id, atMs);
  }
}

export type ProgramEvents = Omit<ProgramHistory, 'add'>;
