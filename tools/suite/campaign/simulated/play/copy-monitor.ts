import { closeSync, existsSync, openSync, readSync } from 'node:fs';
import path from 'node:path';
import { parseOffsetMsgId } from '../../../../../reference-impl/message/ids.ts';
import type { Simulation } from '../../../../lab/host/simulated/simulation.ts';
import type { MissingCopies } from '../../../../lab/judge/broken-promises.ts';
import { simulatedStoreSettings } from '../layout.ts';
import type { ReplicaFiles } from './log-tails.ts';

const fileBytes = Number(simulatedStoreSettings.mappedFileSizeCommitLog);
/** The byte position, within a commit log record, of the field that holds the record's physical offset. */
const offsetField = 28;

/**
 * Records which replicas lack a message when it is acknowledged or delivered. This only reads files, so it does not
 * change the run.
 */
export function monitorCopies(simulation: Simulation, replicas: readonly ReplicaFiles[]): readonly MissingCopies[] {
  const missing: MissingCopies[] = [];
  const look = (when: MissingCopies['when'], atMs: number, offset: number) => {
    const lacking = replicas.filter(({ logFolder }) => !hasRecordAt(logFolder, offset)).map(({ name }) => name);
    // Ignore a message that no replica has. It has expired or is lost, and the message check decides which.
    if (lacking.length > 0 && lacking.length < replicas.length) missing.push({ when, atMs, lacking });
  };
  simulation.on('sent', ({ atMs, outcome, offsetMsgId = '' }) => {
    const id = parseOffsetMsgId(offsetMsgId.split(',').at(-1)!);
    if (outcome === 'SEND_OK' && id !== null) look('acknowledged', atMs, id.physicalOffset);
  });
  simulation.on('delivered', ({ atMs, physicalOffset }) => look('delivered', atMs, physicalOffset));
  return missing;
}

function hasRecordAt(logFolder: string, offset: number): boolean {
  const file = path.join(logFolder, String(offset - (offset % fileBytes)).padStart(20, '0'));
  if (!existsSync(file)) return false;
  const descriptor = openSync(file, 'r');
  const header = Buffer.alloc(offsetField + 8);
  readSync(descriptor, header, 0, header.length, offset % fileBytes);
  closeSync(descriptor);
  return header.readInt32BE() > 0 && Number(header.readBigInt64BE(offsetField)) === offset;
}
