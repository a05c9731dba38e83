import { bytesText } from '../../../../base/text/units.ts';
import type { BrokerSnapshot } from '../../../../model/cluster/snapshot.ts';

/** A master sends something at least every 5 s. */
const quietMs = 15_000;

/** Since when a slave is behind, and by how much, as the end of a sentence; as far as it and its master tell. */
export function reasonOf(slave: BrokerSnapshot, master: BrokerSnapshot | undefined): string {
  const heardMs = slave.ha?.haClientRuntimeInfo.lastReadTimestamp ?? 0;
  const nowMs = clockOf(slave);
  const since = heardMs > 0 && nowMs !== null && nowMs - heardMs > quietMs;
  const [own, masters] = [slave, master].map((broker) => Number(broker?.runtime?.commitLogMaxOffset ?? Number.NaN));
  const behind = masters! - own!;
  return [
    ...(since ? [`it has received nothing from its master since ${timeText(heardMs)}`] : []),
    ...(behind > 0 ? [`it is ${bytesText(behind)} behind its master`] : []),
  ].reduce((text, part) => `${text}: ${part}`, '');
}

/** What a broker takes for now: its clock may differ from that of this machine. */
function clockOf({ runtime }: BrokerSnapshot): number | null {
  const parts = runtime?.runtime?.match(/\d+/g)?.map(Number);
  if (parts?.length !== 4) return null;
  const [days, hours, minutes, seconds] = parts as [number, number, number, number];
  return Number(runtime!.bootTimestamp) + (((days * 24 + hours) * 60 + minutes) * 60 + seconds) * 1000;
}

/** `14:02:11`, with the day when it is another one. */
function timeText(ms: number): string {
  const time = new Date(ms);
  const day = time.toDateString() === new Date().toDateString() ? '' : `${time.toLocaleDateString('sv')} `;
  return `${day}${time.toLocaleTimeString('sv')}`;
}
