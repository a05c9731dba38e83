import type { WriteStream } from 'node:tty';
import type { Snapshot } from '../../model/cluster/snapshot.ts';
import { eventJson, eventText, type WatchEvent } from './events.ts';
import { wrapForScreen, renderSnapshot } from './render-snapshot.ts';

export interface WatchView {
  /** Receives each snapshot, with the events since the previous one. */
  show(now: Snapshot, events: readonly WatchEvent[]): void;
  end(): void;
}

export function lineView(print: (line: string) => void, asJson: boolean): WatchView {
  const text = asJson ? eventJson : eventText;
  return { show: (_, events) => events.forEach((event) => print(text(event))), end: () => undefined };
}

const usualSize = { columns: 80, rows: 24 };
/** Lines of the screen that are reserved for events. */
const eventRows = 5;

const otherScreen = { begin: '\u001B[?1049h\u001B[?25l', end: '\u001B[?25h\u001B[?1049l' };
const home = '\u001B[H';
const clearLine = '\u001B[K';
const clearBelow = '\u001B[J';

/**
 * Returns a full-screen view with the cluster at the top and the latest events below. It uses the alternate screen, so
 * the previous content is restored at the end.
 */
export function screenView(stream: Pick<WriteStream, 'columns' | 'rows' | 'write'>): WatchView {
  const past: string[] = [];
  stream.write(otherScreen.begin);
  return {
    show(now, events) {
      const columns = stream.columns || usualSize.columns;
      // The last line stays empty: a newline after it would scroll the screen.
      const rows = (stream.rows || usualSize.rows) - 1;
      past.push(...events.flatMap((event) => wrapForScreen(eventText(event), columns)));
      const above = [...renderSnapshot(now, { columns, rows: rows - eventRows - 1 }), ''];
      past.splice(0, Math.max(0, past.length - Math.max(1, rows - above.length)));
      const shown = [...above, ...past].slice(0, rows).map((line) => line.slice(0, columns));
      // Each line is cleared first, because clearing after a full line would erase its last character.
      stream.write(`${home}${shown.map((line) => `${clearLine}${line}\n`).join('')}${clearBelow}`);
    },
    end: () => void stream.write(otherScreen.end),
  };
}
