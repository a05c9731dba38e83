// <evidence folder>/log-ends.ndjson: where each broker's commit log ended, whenever the observer asked. Only the report
// reads it.
import { appendFileSync } from 'node:fs';

export const logEndsFile = 'log-ends.ndjson';

export interface LogEpoch {
  readonly epoch: number;
  readonly startOffset: number;
}

export interface LogEndSample {
  /** When the response arrived. The broker read its log end between `askedMs` and this time. */
  readonly atMs: number;
  readonly askedMs: number;
  readonly broker: string;
  readonly group: string;
  readonly endOffset: number;
  /**
   * The broker's epoch list. It is omitted if it equals the broker's previous list, because a list can have thousands
   * of entries.
   */
  readonly epochs?: readonly LogEpoch[];
}

export type LogEndRecorder = (sample: Omit<Required<LogEndSample>, 'atMs'>) => void;

export function createLogEndRecorder(file: string): LogEndRecorder {
  const lastEpochs = new Map<string, string>();
  return ({ epochs, ...fields }) => {
    const list = epochs.map(({ epoch, startOffset }) => ({ epoch, startOffset }));
    const listText = JSON.stringify(list);
    const isNew = lastEpochs.get(fields.broker) !== listText;
    lastEpochs.set(fields.broker, listText);
    const sample: LogEndSample = { atMs: Date.now(), ...fields, ...(isNew && { epochs: list }) };
    appendFileSync(file, `${JSON.stringify(sample)}\n`);
  };
}
