export interface ReportedEvent {
  readonly event: 'sent' | 'acknowledged' | 'failed' | 'processed';
  readonly id: string;
}

/** The topic and the consumer group that the lab provides for a program that has none of its own. */
export const defaultProgramNames = { topic: 'StockTopic', group: 'CG_STOCK' } as const;

/** The ids that a program has reported, each with the times at which the lab read its lines. */
export class ProgramHistory {
  /**
   * True if the program itself has announced that it uses the JSON lines protocol, and so reports every message that it
   * processes.
   */
  isAnnounced = false;
  readonly sent = new Set<string>();
  readonly failed = new Set<string>();
  /** The time of the first acknowledgement of each id. Later acknowledgements are ignored. */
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
