import { bytesText } from '../../../../base/text/units.ts';
import type { BrokerSnapshot } from '../../../../model/cluster/snapshot.ts';

/** A slave counts as cut off after this long without data. A master sends a heartbeat at least every 5 s. */
const slaveSilenceLimitMs = 15_000;

/** Returns text to append to a finding, saying since when and by how much a slave lags, as far as that is known. */
export function lagReasonText(slave: BrokerSnapshot, master: BrokerSnapshot | undefined): string {
  const heardMs = slave.ha?.haClientRuntimeInfo.lastReadTimestamp ?? 0;
  const nowMs = clockOf(slave);
  const since = heardMs > 0 && nowMs !== null && nowMs - heardMs > slaveSilenceLimitMs;
  const [slaveEnd, masterEnd] = [slave, master].map((broker) =>
    Number(broker?.runtime?.commitLogMaxOffset ?? Number.NaN),
  );
  const behind = masterEnd! - slaveEnd!;
  return [
    ...(since ? [`it has received nothing from its master since ${timeText(heardMs)}`] : []),
    ...(behind > 0 ? [`it is ${bytesText(behind)} behind its master`] : []),
  ].reduce((text, part) => `${text}: ${part}`, '');
}

/** The broker's current time, from its boot time and uptime. Its clock may differ from this machine's. */
function clockOf({ runtime }: BrokerSnapshot): number | null {
  const parts = runtime?.runtime?.match(/\d+/g)?.map(Number);
  if (parts?.length !== 4) return null;
  const [days, hours, minutes, seconds] = parts as [number, number, number, number];
  return Number(runtime!.bootTimestamp) + (((days * 24 + hours) * 60 + minutes) * 60 + seconds) * 1000;
}

/** Formats a time as `14:02:11`, with the date unless it is today. */
function timeText(ms: number): string {
  const time = new Date(ms);
  const day = time.toDateString() === new Date().toDateString() ? '' : `${time.toLocaleDateString('sv')} `;
  return `${day}${time.toLocaleTimeString('sv')}`;
}
