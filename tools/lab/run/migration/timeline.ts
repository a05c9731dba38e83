// Gives the events that earlier versions stored in `timeline.ndjson` the fields that they have today.
import type { TimedEvent } from '../../judge/history/events.ts';

/** A characteristic field of each kind of event, for lines without `kind`. */
const kindByField = {
  fault: 'fault',
  process: 'process',
  link: 'link',
  namesrv: 'route',
  controller: 'record',
  broker: 'claim',
  operator: 'request',
} as const;

export function migrateEvent(line: object): TimedEvent {
  const [, kind] = Object.entries(kindByField).find(([field]) => field in line) ?? [];
  const event = { kind, ...line } as TimedEvent;
  // An exit had only a text such as `ended, SIGKILL`.
  return event.kind === 'process' && event.what.startsWith('ended') ? { ...event, isExit: true } : event;
}
